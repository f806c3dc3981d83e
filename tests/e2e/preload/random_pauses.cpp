// Pauses the threads of a node at random, as a busy machine does. A pause comes
// where work passes from one thread to another or to a socket, so it changes
// the order of all things that have no promised order.

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <dlfcn.h>
#include <pthread.h>
#include <random>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace {

using clock_type = std::chrono::steady_clock;
using milliseconds = std::chrono::duration<double, std::milli>;

constexpr double share_of_calls = 1.0 / 16;

/// A pause of ten times this length is ten times rarer.
constexpr milliseconds shortest{2};

/// Less than a read lease. A longer pause is a failure of the node, and
/// tests/cluster covers those.
constexpr milliseconds longest{500};

/// A thread runs for this many times its pause before the next one.
constexpr double work_per_pause = 4;

/// Returns zero for most calls.
milliseconds next_pause() {
  thread_local clock_type::time_point earliest;
  thread_local std::minstd_rand random{static_cast<std::uint32_t>(
    clock_type::now().time_since_epoch().count() + ::gettid())};
  const auto draw = std::generate_canonical<double, 32>(random);
  if (draw >= share_of_calls || clock_type::now() < earliest)
    return {};
  const auto length = std::min(shortest * share_of_calls / draw, longest);
  earliest
    = clock_type::now()
      + duration_cast<clock_type::duration>(length * (1 + work_per_pause));
  return length;
}

void sleep_for(milliseconds length) {
  const auto error = errno;
  std::this_thread::sleep_for(length);
  errno = error;
}

template <class Function>
Function* original(Function*, const char* name) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): as dlsym needs
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

template <class Result>
Result after_pause(Result result) {
  sleep_for(next_pause());
  return result;
}

} // namespace

extern "C" {

int sem_wait(sem_t* x) {
  static auto* const next = original(sem_wait, "sem_wait");
  return after_pause(next(x));
}

int sem_clockwait(sem_t* x, clockid_t clock, const timespec* until) {
  static auto* const next = original(sem_clockwait, "sem_clockwait");
  return after_pause(next(x, clock, until));
}

int sem_post(sem_t* x) noexcept {
  static auto* const next = original(sem_post, "sem_post");
  return after_pause(next(x));
}

int pthread_cond_wait(pthread_cond_t* x, pthread_mutex_t* mutex) {
  static auto* const next = original(pthread_cond_wait, "pthread_cond_wait");
  const auto result = next(x, mutex);
  // Without the mutex, so that the other threads get ahead.
  if (const auto length = next_pause(); length.count() > 0) {
    ::pthread_mutex_unlock(mutex);
    sleep_for(length);
    ::pthread_mutex_lock(mutex);
  }
  return result;
}

int epoll_wait(int file, epoll_event* events, int count, int timeout) {
  static auto* const next = original(epoll_wait, "epoll_wait");
  return after_pause(next(file, events, count, timeout));
}

ssize_t send(int socket, const void* bytes, size_t size, int flags) {
  static auto* const next = original(send, "send");
  return after_pause(next(socket, bytes, size, flags));
}

ssize_t sendmsg(int socket, const msghdr* message, int flags) {
  static auto* const next = original(sendmsg, "sendmsg");
  return after_pause(next(socket, message, flags));
}

} // extern "C"
