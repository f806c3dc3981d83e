#pragma once

#include "messages/basics/reply.hpp"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// Delays each CONNECT until this node has applied all Raft entries that were
/// committed when the CONNECT arrived. Such a wait is called a read barrier. It
/// keeps a lagging node from pushing old messages to a new session. Only one
/// read barrier runs at a time, and all CONNECTs that arrived before its start
/// share it. Thread-safe.
class login_barrier : public std::enable_shared_from_this<login_barrier> {
public:
  /// `ask` must start a read barrier: it replies when this node has applied all
  /// entries that are committed now, in all Raft groups.
  explicit login_barrier(std::function<void(reply_ptr<void>)> ask);

  /// Completes `passed` when this node has applied all Raft entries that were
  /// committed before this call.
  /// Errors: any error of the wait for these entries (the read barrier).
  void wait(reply_ptr<void> passed);

private:
  using guard_type = std::unique_lock<std::mutex>;

  void ask_for_waiting(guard_type guard);

  std::function<void(reply_ptr<void>)> ask_;
  std::mutex mx_;
  /// The logins that share the next wait for committed Raft entries (the next
  /// read barrier). Each user has at most one login in progress, so the
  /// connection limit also limits this list.
  std::vector<reply_ptr<void>> waiting_;
  bool under_way_ = false;
};

} // namespace jindou::actors
