#pragma once

#include "actors/node_api/node_call.hpp"
#include "actors/services/supervision/service_status.hpp"
#include "actors/services/supervision/settling.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <type_traits>
#include <utility>

namespace jindou::actors {

/// The state and the logic of a background service. Only handlers of its actor
/// use the object, so it needs no lock.
///
/// After an exception, the actor destroys all its coroutines and then the
/// object. A restart makes a new object, which continues from what is stored.
class service {
public:
  virtual ~service() = default;

  /// Runs first. The start of the node and all requests wait for it.
  virtual waiting<void> prepare() {
    co_return;
  }

  /// Does the work that no request causes. It usually never returns.
  virtual waiting<void> run() {
    co_return;
  }

  /// Runs for the shell command `settle`, behind the requests in the mailbox.
  /// Waits for the work that is due now.
  virtual waiting<void> settle(settling&) {
    co_return;
  }

  /// Runs when the node stops, beside the other coroutines. All of them are
  /// destroyed when it returns, or at the deadline of the shutdown.
  virtual waiting<void> finish() {
    co_return;
  }
};

/// Gives a service the node API, its clock and its line in the shell. It
/// outlives the service. Use it only in handlers of the service's actor.
class service_context {
public:
  using clock = std::chrono::steady_clock;

  /// Runs a function in a detached actor, and then calls `then` in the mailbox.
  using job_starter = std::function<void(std::function<void()> job,
                                         std::function<void()> then)>;

  service_context(node_port& node, std::shared_ptr<loop_gate> gate,
                  service_status_ptr status, job_starter start_job);
  service_context(const service_context&) = delete;
  ~service_context();

  // -- the node API -----------------------------------------------------------

  node_port& node() const {
    return node_;
  }

  /// Begins a call. Its responses arrive as messages.
  node_call call(clock::duration timeout = limits::request_deadline) const {
    return {node_, gate_, timeout};
  }

  /// Any thread may post to the gate. After a failure, it drops all tasks.
  const std::shared_ptr<loop_gate>& gate() const {
    return gate_;
  }

  /// Starts another coroutine.
  void start(waiting<void> task) const {
    gate_->start(std::move(task));
  }

  // -- time -------------------------------------------------------------------

  /// Returns the time of the actor clock, which a simulation controls.
  clock::time_point now() const {
    return gate_->now();
  }

  /// Also with a time in the past, the messages in the mailbox go first.
  waiting<void> sleep_until(clock::time_point time) const;

  waiting<void> sleep_for(clock::duration time) const {
    return sleep_until(now() + time);
  }

  /// Like `sleep_until`, but it also ends if `wake` was called since the end of
  /// the previous wait. Only one coroutine at a time may call it.
  waiting<void> wait_for_work(clock::time_point until
                              = clock::time_point::max());
  void wake();

  // -- work that blocks -------------------------------------------------------

  /// Runs `job` in a detached actor of its own, and returns its result. An
  /// exception of the job is thrown here. The job gets `stop_token()`.
  ///
  /// The job must own its data, because the service can be destroyed first. A
  /// restart and the node's stop wait for it, so it may use parts of the node.
  template <class Job, class T = std::invoke_result_t<Job&, std::stop_token>>
  waiting<T> run_blocking(Job job) {
    if constexpr (std::is_void_v<T>) {
      co_await run_job(std::move(job));
    } else {
      const auto res = std::make_shared<std::optional<T>>();
      auto store
        = [res, f = std::move(job)](const std::stop_token& stop) mutable {
            res->emplace(f(stop));
          };
      co_await run_job(std::move(store));
      co_return std::move(**res);
    }
  }

  /// A stop is requested when the node begins to stop the service, or after its
  /// failure. Check it in a handler or job that can take long.
  std::stop_token stop_token() const {
    return stop_.get_token();
  }

  // -- the status in the shell ------------------------------------------------

  /// Call it after each piece or round of work that had no error.
  void note_success() const {
    status_->note_success();
  }

  /// Records an error that the service handles itself. `text` must contain no
  /// secret and no payload.
  void note_error(std::string text) const {
    status_->note_error(std::move(text));
  }

  /// Sets the amount of work that is waiting outside the mailbox.
  void set_backlog(std::size_t n) const {
    status_->backlog = n;
  }

private:
  waiting<void> run_job(std::function<void(std::stop_token)> job);

  node_port& node_;
  std::shared_ptr<loop_gate> gate_;
  service_status_ptr status_;
  job_starter start_job_;
  std::stop_source stop_;
  std::stop_callback<std::function<void()>> follows_stop_;
  std::unique_ptr<loop_timer> idle_timer_;
  bool woken_ = false;
};

/// Makes the object of a service, in its actor. It may throw.
using service_factory
  = std::function<std::unique_ptr<service>(service_context&)>;

} // namespace jindou::actors
