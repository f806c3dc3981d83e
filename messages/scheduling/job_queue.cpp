#include "messages/scheduling/job_queue.hpp"

#include <algorithm>
#include <utility>

namespace jindou::scheduling {

void job_queue::submit(std::span<const job> jobs) {
  std::unique_lock guard{mutex_};
  for (const auto& x : jobs)
    jobs_.push_back(x);
  wake_one(std::move(guard));
}

void job_queue::put_back(std::span<const job> jobs) {
  std::unique_lock guard{mutex_};
  jobs_.insert(jobs_.begin(), jobs.begin(), jobs.end());
  wake_one(std::move(guard));
}

void job_queue::take(semaphore& wake_up, std::vector<job>& to) {
  to.clear();
  std::unique_lock guard{mutex_};
  while (jobs_.empty()) {
    sleepers_.push_back(&wake_up);
    guard.unlock();
    wake_up.wait();
    guard.lock();
    waking_ = false;
  }
  const auto share
    = threads_ == 0 ? 1 : std::min(share_max, jobs_.size() / (2 * threads_));
  do {
    to.push_back(jobs_.front());
    jobs_.pop_front();
  } while (to.size() < share && to.back().actor != nullptr
           && jobs_.front().actor != nullptr);
  wake_one(std::move(guard));
}

std::deque<job> job_queue::take_all() {
  const std::lock_guard guard{mutex_};
  has_backlog_.store(false, std::memory_order_relaxed);
  return std::exchange(jobs_, {});
}

/// Releases the lock first, because the woken thread needs it.
void job_queue::wake_one(std::unique_lock<std::mutex> guard) {
  if (has_backlog() == jobs_.empty())
    has_backlog_.store(!jobs_.empty(), std::memory_order_relaxed);
  if (jobs_.empty() || sleepers_.empty() || std::exchange(waking_, true))
    return;
  auto* sleeper = sleepers_.back();
  sleepers_.pop_back();
  guard.unlock();
  sleeper->post();
}

} // namespace jindou::scheduling
