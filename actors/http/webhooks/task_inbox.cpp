#include "actors/http/webhooks/task_inbox.hpp"

#include <utility>

namespace jindou::actors::webhooks {

bool task_inbox::add(std::function<void()> task, bool is_urgent) {
  {
    const std::lock_guard guard{mx_};
    if (queued_.size() == tasks_max)
      return false;
    queued_.push_back(std::move(task));
    if ((!is_urgent && queued_.size() < batch_size)
        || std::exchange(woken_, true))
      return true;
  }
  wake();
  return true;
}

void task_inbox::run() {
  run_taken();
  {
    const std::lock_guard guard{mx_};
    taken_.swap(queued_);
    woken_ = false;
  }
  run_taken();
}

void task_inbox::run_taken() {
  while (!taken_.empty()) {
    const auto next = std::move(taken_.front());
    taken_.pop_front();
    next();
  }
}

} // namespace jindou::actors::webhooks
