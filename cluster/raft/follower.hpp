#pragma once

#include "cluster/raft/replica.hpp"
#include "messages/raft/raft_peer.hpp"

#include <tuple>

namespace jindou::raft {

/// The follower role. It makes the local log equal to the log of the leader. A
/// follower object and its state last for at most one term.
class follower {
public:
  /// Validates an append message. Returns false if no correct leader would send
  /// it: it overwrites entries that the same leader has confirmed, makes terms
  /// decrease along the log, or has a malformed membership entry.
  bool can_take(const replica& self, const message& x) const;

  /// Handles an append from the leader of the current term and replies to it.
  void on_append(replica& self, message x);

  /// Raises the commit index to that of the current leader, but not beyond the
  /// part of the log that is known to match the leader's log.
  void on_heartbeat(replica& self, log_index commit) const;

  /// Returns the highest index up to which the local log is durable and known
  /// to match the leader's log.
  log_index match(const replica& self) const;

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(verified_);
  }

private:
  // The local log is known to match the leader's log up to this index.
  log_index verified_ = 0;
};

} // namespace jindou::raft
