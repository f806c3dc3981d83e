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
class job_queue {
public:
  job_queue(caf::execution_unit* unit, std::size_t messages)
      : context(unit), turn_messages(messages) {
    // nop
  }

  void submit(std::span<const job> jobs);

  void submit(job x) {
    submit({&x, 1});
  }

  /// Waits for the next job. Each thread passes its own semaphore.
  job take(semaphore& wake_up);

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

  std::mutex mutex_;
  std::deque<job> jobs_;
  /// A stack, because the thread that ran last has the warmest cache.
  std::vector<semaphore*> sleepers_;
  /// True from a wake-up until the woken thread runs.
  bool waking_ = false;
  std::atomic<bool> has_backlog_{false};
};

} // namespace jindou::scheduling
