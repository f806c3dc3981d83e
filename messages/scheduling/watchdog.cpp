#include "messages/scheduling/watchdog.hpp"

#include "messages/scheduling/local_queue.hpp"

namespace jindou::scheduling {

void watchdog::watch(local_queue& x) {
  const std::lock_guard guard{mutex_};
  queues_.push_back(&x);
}

void watchdog::forget(local_queue& x) {
  const std::lock_guard guard{mutex_};
  std::erase(queues_, &x);
}

void watchdog::wake() {
  if (activity_ != activity::recent
      && activity_.exchange(activity::recent) == activity::asleep)
    wake_up_.post();
}

/// It takes two idle ticks to fall asleep. So work that arrives just after an
/// inspection is seen by the next one, even if its `wake` changed nothing.
void watchdog::run() {
  while (!stopped_) {
    wake_up_.wait_until(std::chrono::steady_clock::now() + tick);
    if (inspect()) {
      activity_ = activity::recent;
      continue;
    }
    auto seen = activity::none_since_tick;
    if (!activity_.compare_exchange_strong(seen, activity::asleep))
      activity_ = activity::none_since_tick;
    else if (!stopped_)
      wake_up_.wait();
  }
}

void watchdog::stop() {
  stopped_ = true;
  wake_up_.post();
}

bool watchdog::inspect() {
  const std::lock_guard guard{mutex_};
  auto busy = false;
  for (auto* queue : queues_) {
    const auto x = queue->rescue();
    busy |= x.busy;
    rescues_ += x.rescued ? 1 : 0;
  }
  return busy;
}

} // namespace jindou::scheduling
