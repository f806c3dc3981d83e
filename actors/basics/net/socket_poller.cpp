#include "actors/basics/net/socket_poller.hpp"

#include <array>
#include <cerrno>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <system_error>
#include <utility>

namespace jindou::actors {

namespace {

/// Posted tasks, such as the writing of responses, wait for at most this many
/// sockets.
constexpr int poll_events_max = 128;

int checked_call(int result) {
  if (result < 0)
    throw std::system_error{errno, std::generic_category(), "socket poller"};
  return result;
}

} // namespace

socket_poller::socket_poller()
    : epoll_(checked_call(::epoll_create1(EPOLL_CLOEXEC))),
      signal_(checked_call(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))),
      timer_(checked_call(
        ::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK))) {
  // Edge-triggered, so that the signal never needs to be read.
  for (const auto fd : {signal_.get(), timer_.get()}) {
    epoll_event x{EPOLLIN | EPOLLET, {.fd = fd}};
    checked_call(::epoll_ctl(epoll_.get(), EPOLL_CTL_ADD, fd, &x));
  }
}

void socket_poller::post(std::function<void()> task) {
  std::unique_lock guard{tasks_lock_};
  tasks_.push_back(std::move(task));
  if (waiting_ == 0 || std::exchange(signalled_, true))
    return;
  guard.unlock();
  ::eventfd_write(signal_.get(), 1);
}

void socket_poller::poll(int timeout_ms, const std::function<void()>& between,
                         scheduling::busy_time* awake) {
  std::unique_lock tasks{tasks_lock_};
  const auto timeout = tasks_.empty() ? timeout_ms : 0;
  const auto sleeps = timeout != 0 ? 1 : 0;
  waiting_ += sleeps;
  tasks.unlock();
  std::array<epoll_event, poll_events_max> events;
  const auto pauses = awake != nullptr && timeout != 0;
  if (pauses)
    awake->end();
  const auto n
    = ::epoll_wait(epoll_.get(), events.data(), poll_events_max, timeout);
  if (pauses)
    awake->begin();
  tasks.lock();
  waiting_ -= sleeps;
  signalled_ = false;
  tasks.unlock();
  const std::lock_guard guard{loop_lock_};
  for (int i = 0; i < n; ++i) {
    dispatch(events[i].data.fd, events[i].events);
    between();
  }
  run_tasks();
}

bool socket_poller::try_run(const std::function<void()>& f) {
  const std::unique_lock guard{loop_lock_, std::try_to_lock};
  if (guard)
    f();
  return guard.owns_lock();
}

bool socket_poller::await(int fd, event what, handler& to) {
  if (entries_.size() <= static_cast<std::size_t>(fd))
    entries_.resize(fd + 1);
  auto& x = entries_[fd];
  x.to = &to;
  x.awaited |= what;
  return (x.registered & what) != 0 || set_registered(fd, x.awaited);
}

void socket_poller::close(descriptor x) {
  const auto fd = x.get();
  if (static_cast<std::size_t>(fd) >= entries_.size())
    return;
  // A child process may still share the socket, so closing it is not enough.
  set_registered(fd, 0);
  entries_[fd] = {};
}

void socket_poller::every(std::chrono::milliseconds interval,
                          std::function<void()> f) {
  on_timer_ = std::move(f);
  const timespec period{interval.count() / 1'000,
                        interval.count() % 1'000 * 1'000'000};
  const itimerspec timer{period, period};
  ::timerfd_settime(timer_.get(), 0, &timer, nullptr);
}

bool socket_poller::set_registered(int fd, std::uint8_t events) {
  auto& registered = entries_[fd].registered;
  if (registered == events)
    return true;
  epoll_event x{((events & readable) != 0 ? EPOLLIN : 0U)
                  | ((events & writable) != 0 ? EPOLLOUT : 0U),
                {.fd = fd}};
  const auto change = events == 0 ? EPOLL_CTL_DEL : EPOLL_CTL_MOD;
  if (::epoll_ctl(epoll_.get(), registered == 0 ? EPOLL_CTL_ADD : change, fd,
                  &x)
      != 0)
    return false;
  registered = events;
  return true;
}

void socket_poller::dispatch(int fd, std::uint32_t epoll_events) {
  if (fd == signal_.get())
    return;
  if (fd == timer_.get()) {
    // Reading the timer starts its next period.
    if (std::uint64_t periods = 0; ::read(fd, &periods, sizeof periods) > 0)
      on_timer_();
    return;
  }
  const auto has = [epoll_events](std::uint32_t x) {
    return (epoll_events & (x | EPOLLERR | EPOLLHUP)) != 0;
  };
  const auto ready
    = (has(EPOLLIN) ? readable : 0) | (has(EPOLLOUT) ? writable : 0);
  // A handler can close its socket, and it can make `entries_` grow.
  const auto unwanted = ready & entries_[fd].registered & ~entries_[fd].awaited;
  for (const auto what : {writable, readable})
    if ((ready & entries_[fd].awaited & what) != 0) {
      entries_[fd].awaited &= static_cast<std::uint8_t>(~what);
      entries_[fd].to->on_ready(what);
    }
  if (unwanted != 0)
    set_registered(fd, entries_[fd].awaited);
}

void socket_poller::run_tasks() {
  std::unique_lock guard{tasks_lock_};
  const auto tasks = std::exchange(tasks_, {});
  guard.unlock();
  for (const auto& task : tasks)
    task();
}

} // namespace jindou::actors
