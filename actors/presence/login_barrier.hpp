#pragma once

#include "messages/basics/reply.hpp"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// Lets CONNECTs wait until this node has applied what was committed when they
/// came, so that nobody is pushed what is long past. One barrier is under way
/// at a time, for all who came before it. Any thread.
class login_barrier : public std::enable_shared_from_this<login_barrier> {
public:
  /// `ask` begins a barrier on all groups.
  explicit login_barrier(std::function<void(reply_ptr<void>)> ask);

  /// Errors: those of the barrier.
  void wait(reply_ptr<void> passed);

private:
  using guard_type = std::unique_lock<std::mutex>;

  void ask_for_waiting(guard_type guard);

  std::function<void(reply_ptr<void>)> ask_;
  std::mutex mx_;
  /// A user has one log-in under way, so the connections bound them.
  std::vector<reply_ptr<void>> waiting_;
  bool under_way_ = false;
};

} // namespace jindou::actors
