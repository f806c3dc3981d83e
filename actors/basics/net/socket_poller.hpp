#pragma once

#include "actors/basics/net/descriptor.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// An event loop on epoll. Its handlers and tasks run one at a time, under the
/// *loop lock*, but on any thread that calls `poll` or `try_run`.
/// It replaces Boost.Asio for client sockets, because Asio makes a system call
/// each time that a handler waits for a socket again.
class socket_poller {
public:
  enum event : std::uint8_t { readable = 1, writable = 2 };

  class handler {
  public:
    /// Called once for each `await`. The socket may turn out not to be ready.
    virtual void on_ready(event what) = 0;

  protected:
    ~handler() = default;
  };

  /// Throws `std::system_error` if the process has no file descriptor left.
  socket_poller();

  // -- any thread -------------------------------------------------------------

  /// Runs `task` in the next `poll`, after the sockets that are ready.
  void post(std::function<void()> task);

  /// Waits for events, but at most `timeout_ms` (-1 means no limit), and runs
  /// their handlers and the posted tasks. Calls `between` after each handler.
  /// If `awake` is set, the caller has begun it, and it pauses for the wait.
  void poll(int timeout_ms, const std::function<void()>& between,
            scheduling::busy_time* awake = nullptr);

  /// Runs `f` under the loop lock. Returns false at once if that is taken. Not
  /// for handlers and tasks.
  bool try_run(const std::function<void()>& f);

  // -- under the loop lock, or before the first `poll` ------------------------

  /// Calls `to` when `fd` is ready, has an error or is closed by its peer.
  /// Returns false if the system has no memory for that.
  bool await(int fd, event what, handler& to);

  /// Closes the descriptor. Its handler is not called any more.
  void close(descriptor x);

  /// Calls `f` periodically. There can be only one such function.
  void every(std::chrono::milliseconds interval, std::function<void()> f);

private:
  /// A socket stays registered after its event, because its handler usually
  /// awaits it again. It is removed only when an event finds nobody waiting.
  struct entry {
    handler* to = nullptr;
    std::uint8_t awaited = 0;
    std::uint8_t registered = 0;
  };

  bool set_registered(int fd, std::uint8_t events);
  void dispatch(int fd, std::uint32_t epoll_events);
  void run_tasks();

  descriptor epoll_;
  descriptor signal_;
  descriptor timer_;

  std::mutex loop_lock_;
  std::vector<entry> entries_; // The index is the file descriptor.
  std::function<void()> on_timer_;

  std::mutex tasks_lock_;
  std::vector<std::function<void()>> tasks_;
  /// The number of threads in `epoll_wait`. Only they need a signal.
  int waiting_ = 0;
  bool signalled_ = false;
};

} // namespace jindou::actors
