#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>

namespace jindou::actors::webhooks {

/// Queues tasks for the reporter, in one order. Most of them can wait for its
/// next step, and a message that wakes it would cost more than such a task.
class task_inbox {
public:
  /// This many tasks wake the reporter, also if none of them is urgent.
  static constexpr std::size_t batch_size = 64;
  /// About 200 MB. Only a reporter that is stuck lets so many wait.
  static constexpr std::size_t tasks_max = 1'000'000;

  /// It is called once for each batch. Set it before the first `add`.
  std::function<void()> wake;

  /// Returns false if the inbox is full. Any thread may call it.
  bool add(std::function<void()> task, bool is_urgent);

  /// Runs the queued tasks. If one throws, the next call runs those behind it.
  /// Only the reporter and its feeds may call it, and never from a task.
  void run();

private:
  void run_taken();

  std::mutex mx_;
  std::deque<std::function<void()>> queued_;
  bool woken_ = false;
  /// It needs no lock.
  std::deque<std::function<void()>> taken_;
};

} // namespace jindou::actors::webhooks
