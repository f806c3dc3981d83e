#pragma once

#include "messages/scheduling/job.hpp"
#include "messages/scheduling/semaphore.hpp"

#include <atomic>
#include <cstddef>
#include <deque>
#include <mutex>
#include <span>
#include <vector>

namespace caf {
class execution_unit;
} // namespace caf

namespace jindou::scheduling {

/// The first-in, first-out queue that a group of threads shares. Thread-safe.
/// It wakes one thread at a time, and that thread wakes the next one if jobs
/// remain. So a batch of short jobs does not wake every thread.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): see `has_backlog_`
class job_queue {
public:
  /// A thread takes at most so many jobs at once. They run for some tens of
  /// microseconds, and the lock then costs next to nothing.
  static constexpr std::size_t share_max = 16;

  /// `threads` is the number of threads that may take several jobs at once.
  /// With 0, each takes one.
  job_queue(caf::execution_unit* unit, std::size_t messages,
            std::size_t threads = 0)
      : context(unit), turn_messages(messages), threads_(threads) {
    // nop
  }

  void submit(std::span<const job> jobs);

  void submit(const job& x) {
    submit({&x, 1});
  }

  /// Waits for the next job, and replaces the content of `to` with it. Of a
  /// long backlog it takes several, but at most half of the thread's equal
  /// part, so that no other thread runs out of work meanwhile. A job without an
  /// actor comes alone. Each thread passes its own semaphore.
  void take(semaphore& wake_up, std::vector<job>& to);

  /// Returns jobs that were taken but have not run to the front of the queue.
  void put_back(std::span<const job> jobs);

  /// Removes and returns all jobs.
  std::deque<job> take_all();

  /// True if jobs wait for a thread.
  bool has_backlog() const {
    return has_backlog_.load(std::memory_order_relaxed);
  }

  caf::execution_unit* const context;
  /// The maximum number of messages that an actor handles in one run.
  const std::size_t turn_messages;

private:
  void wake_one(std::unique_lock<std::mutex> guard);

  const std::size_t threads_;
  /// All threads read it for each job, so it has no cache line in common with
  /// the lock, and is written only when it changes.
  std::atomic<bool> has_backlog_{false};
  alignas(64) std::mutex mutex_;
  std::deque<job> jobs_;
  /// A stack, because the thread that ran last has the warmest cache.
  std::vector<semaphore*> sleepers_;
  /// True from a wake-up until the woken thread runs.
  bool waking_ = false;
};

} // namespace jindou::scheduling
