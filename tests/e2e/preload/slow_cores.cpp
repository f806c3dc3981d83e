// Makes a few cores look like many slow ones, so that a small machine shows
// which thread limits a node on a large one. The node sees JINDOU_SLOW_CORES
// cores. Each of its threads but the first sleeps after it has computed, and so
// takes JINDOU_SLOWDOWN times as long. The disk, the timers and the cost of
// shared cache lines stay as they are.

#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <dlfcn.h>
#include <memory>
#include <pthread.h>
#include <sched.h>
#include <unistd.h>

namespace {

constexpr std::int64_t second_ns = 1'000'000'000;

/// The kernel checks the timer only at its ticks, so steps can be longer.
constexpr timespec step{0, 200'000};

long setting(const char* name) noexcept {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
  const char* text = std::getenv(name);
  return text == nullptr ? 1 : std::strtol(text, nullptr, 10);
}

const long slowdown = setting("JINDOU_SLOWDOWN");

/// The node uses no real-time signal.
int step_signal() {
  return SIGRTMIN + 5;
}

void sleep_after_step(int) {
  // This model needs no allocation, which a signal handler must avoid.
  [[gnu::tls_model("initial-exec")]] thread_local std::int64_t slept_for_ns = 0;
  const auto saved = errno;
  timespec time{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  const auto used_ns = time.tv_sec * second_ns + time.tv_nsec;
  const auto pause_ns = (used_ns - slept_for_ns) * (slowdown - 1);
  slept_for_ns = used_ns;
  time = {pause_ns / second_ns, pause_ns % second_ns};
  while (::nanosleep(&time, &time) != 0 && errno == EINTR)
    continue;
  errno = saved;
}

/// Slows the calling thread down while it exists.
class step_timer {
public:
  step_timer() {
    struct sigaction action = {};
    action.sa_handler = sleep_after_step;
    action.sa_flags = SA_RESTART;
    ::sigaction(step_signal(), &action, nullptr);
    sigevent event{};
    event.sigev_notify = SIGEV_THREAD_ID;
    event.sigev_signo = step_signal();
    event._sigev_un._tid = ::gettid();
    const itimerspec times{step, step};
    // A thread at full speed would give a wrong result without a sign.
    if (::timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer_) != 0
        || ::timer_settime(timer_, 0, &times, nullptr) != 0)
      std::abort();
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, step_signal());
    ::pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
  }

  step_timer(const step_timer&) = delete;
  step_timer& operator=(const step_timer&) = delete;

  ~step_timer() {
    ::timer_delete(timer_);
  }

private:
  timer_t timer_ = {};
};

struct thread_job {
  void* (*function)(void*);
  void* argument;
};

void* run_slowly(void* given) {
  const std::unique_ptr<thread_job> job{static_cast<thread_job*>(given)};
  const step_timer timer;
  return job->function(job->argument);
}

} // namespace

extern "C" {

int pthread_create(pthread_t* thread, const pthread_attr_t* attributes,
                   void* (*function)(void*), void* argument) noexcept {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): as dlsym needs
  auto* create = reinterpret_cast<decltype(pthread_create)*>(
    ::dlsym(RTLD_NEXT, "pthread_create"));
  auto* job = std::make_unique<thread_job>(function, argument).release();
  const auto res = create(thread, attributes, run_slowly, job);
  if (res != 0)
    std::default_delete<thread_job>{}(job);
  return res;
}

int get_nprocs() noexcept {
  return static_cast<int>(setting("JINDOU_SLOW_CORES"));
}

int sched_getaffinity(pid_t, std::size_t size, cpu_set_t* set) noexcept {
  CPU_ZERO_S(size, set);
  for (int i = 0; i < get_nprocs(); ++i)
    CPU_SET_S(i, size, set);
  return 0;
}

} // extern "C"
