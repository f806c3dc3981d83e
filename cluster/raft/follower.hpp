#pragma once

#include "cluster/raft/replica.hpp"
#include "messages/raft/raft_peer.hpp"

#include <tuple>

namespace jindou::raft {

/// The role that makes its log equal to the leader's. It lasts one term at
/// most, and so does what it knows.
class follower {
public:
  /// Says whether an append keeps what no leader takes back: entries of its
  /// own, the order of terms, the members.
  bool can_take(const replica& self, const message& x) const;

  /// Takes an append of this term's leader and answers it.
  void on_append(replica& self, message x);

  /// Takes the commit index of this term's leader.
  void on_heartbeat(replica& self, log_index commit) const;

  /// Returns the index up to which the leader may count on this replica.
  log_index match(const replica& self) const;

  /// See `core::state`.
  auto state() const {
    return std::tie(verified_);
  }

private:
  log_index verified_ = 0; // up to here the log is known to be the leader's
};

} // namespace jindou::raft
