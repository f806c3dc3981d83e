#pragma once

#include <boost/asio/awaitable.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <utility>

namespace jindou::actors {

/// The return type of a coroutine that runs on an event loop or in a service.
template <class T>
using waiting = boost::asio::awaitable<T>;

/// Suspends one coroutine of a loop until a deadline.
class loop_timer {
public:
  virtual ~loop_timer() = default;

  /// Shape: the timer outlives the wait.
  virtual waiting<void> wait() = 0;

  /// Ends a wait that has begun. The coroutine never resumes within this call.
  virtual void cancel() = 0;
};

/// The way from any thread to a *loop*, which runs one task at a time. A loop
/// is an Asio event loop (`asio_gate`) or the mailbox of a service
/// (`mailbox_gate`). Responses may come after the loop has gone, and are then
/// dropped.
class loop_gate {
public:
  using clock = std::chrono::steady_clock;

  virtual ~loop_gate() = default;

  /// Runs `f` on the loop, never within this call. Any thread may call it.
  virtual void post(std::function<void()> f) = 0;

  /// Returns the time of the loop's timers. Any thread may call it.
  virtual clock::time_point now() const = 0;

  // -- only for code that runs on the loop ------------------------------------

  /// Runs `f` on the loop after `delay`.
  virtual void post_after(std::chrono::nanoseconds delay,
                          std::function<void()> f)
    = 0;

  virtual std::unique_ptr<loop_timer> make_timer(clock::time_point deadline)
    = 0;

  /// Starts `task` on the loop, after the tasks that were posted before. An
  /// exception of the task leaves the function that runs the loop.
  virtual void start(waiting<void> task) = 0;
};

} // namespace jindou::actors
