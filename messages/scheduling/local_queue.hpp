#pragma once

#include "messages/scheduling/hand_over.hpp"
#include "messages/scheduling/job.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <thread>
#include <vector>

namespace jindou::scheduling {

class watchdog;

struct local_queue_options {
  using clock = std::chrono::steady_clock;

  thread_kind thread = thread_kind::raft_only;
  /// The queue of the workers, or null. While it has a backlog, ordinary actors
  /// join it, so that they keep their order and collect larger batches.
  const job_queue* workers = nullptr;
  /// Null only if the thread runs nothing but the Raft host.
  watchdog* watcher = nullptr;
  /// Set while a service thread runs an ordinary actor. Only one of them may do
  /// so at a time, so that slow handlers cannot occupy them all.
  std::atomic<bool>* ordinary_runs = nullptr;
  /// Serves the sockets of an I/O thread for a few milliseconds. A temporary
  /// thread calls it repeatedly while a slow handler occupies the I/O thread.
  std::function<void()> stand_in = {};
  clock::time_point (*now)() = [] { return clock::now(); };
};

/// Collects the actors that one thread makes ready, so that this thread can run
/// them itself. It is the local queue of the constructing thread until its
/// destruction. Only that thread may use it, except for `rescue`.
class local_queue {
public:
  /// How long a job may wait here, and how long `run` starts further jobs.
  static constexpr std::chrono::microseconds budget{500};
  /// With this many ready actors, a wake-up is cheap and other cores can help.
  static constexpr std::size_t jobs_max = 12;
  /// After a slow handler, the thread leaves ordinary actors to the workers for
  /// this long.
  static constexpr std::chrono::seconds pause_after_stall{2};

  explicit local_queue(local_queue_options options);
  local_queue(const local_queue&) = delete;
  ~local_queue();

  /// Adds `x` to the local queue of this thread if it may run there, and to its
  /// home queue otherwise.
  static void schedule(const job& x);

  /// Runs jobs from one shared queue, and then calls `run`. After a slow
  /// handler, the watchdog returns the remaining ones to that queue.
  void run_own(std::span<const job> jobs);

  void run_own(const job& x) {
    run_own({&x, 1});
  }

  /// Runs the collected jobs and then the follow-ups, within the budget. It
  /// hands over what it may not run. Afterwards the queue is empty.
  void run();

  bool defer(std::shared_ptr<follow_up> x);

  void hand_over();

  /// Calls `hand_over` if the oldest job has waited for the whole budget.
  void hand_over_if_due();

  struct inspection {
    /// True if the thread has work that a slow handler could delay.
    bool busy = false;
    bool rescued = false;
  };

  /// Called by the watchdog at each tick. If the thread has been in one handler
  /// since the previous call, this hands over its jobs and starts the stand-in.
  inspection rescue();

private:
  using time_point = local_queue_options::clock::time_point;

  void add(const job& x);
  void note_added(std::unique_lock<std::mutex> guard);
  std::optional<job> take_job();
  bool take_own();
  void return_own();
  void submit_with_rest(const job& x);
  bool run_follow_ups(bool here);
  bool run_borrowed(const job& x, time_point deadline);
  void execute(const job& x, time_point deadline);
  void hand_over_services();
  bool workers_have_backlog() const;
  void start_stand_in(std::uint64_t step);

  const local_queue_options options_;
  local_queue* const outer_;
  time_point first_added_;
  /// Set by `add` and `defer`, so that an unused queue costs no lock.
  bool used_ = false;

  std::mutex mutex_;
  std::vector<job> jobs_;
  /// The jobs of `run_own` that have not started.
  std::span<const job> own_;
  std::vector<std::shared_ptr<follow_up>> follow_ups_;
  std::atomic<bool> in_run_{false};
  /// Increases after each run of an actor.
  std::atomic<std::uint64_t> step_{0};
  std::atomic<time_point> paused_until_{};

  // Only the watchdog uses these.
  std::optional<std::uint64_t> busy_at_step_;
  std::optional<std::uint64_t> stand_in_step_;
  std::thread stand_in_;
};

} // namespace jindou::scheduling
