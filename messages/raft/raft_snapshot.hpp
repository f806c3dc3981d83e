#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {

/// A copy of the status of the raft host. The shell, the peer handshake,
/// /readyz and the metrics read it. It is not a snapshot of the replicated
/// state.
struct raft_snapshot {
  /// The status of a group's replica on another node.
  struct peer {
    node_id node = 0;
    /// The index up to which the peer has the log. A leader reports its own
    /// match index for the peer. Other nodes report the value from the peer's
    /// last heartbeat.
    raft::log_index match = 0;
    raft::log_index applied = 0;
    /// The time since the peer's last heartbeat, or -1 if none has arrived.
    std::int64_t age_ms = -1;
  };

  struct group {
    group_id id = 0;
    raft::replica_id replica = 0;
    /// One of "leader", "follower", "candidate", "guest" (a learner) and
    /// "aside" (a quarantined replica).
    std::string_view role;
    raft::term_t term = 0;
    /// The node that leads the group, or 0 if no leader is known.
    node_id leader = 0;
    bool has_read_lease = false;
    /// The members of the Raft group, as this replica knows them. The list is
    /// empty on a learner. On the node that starts a new cluster, it has only
    /// that node until the cluster is formed.
    std::vector<raft::member> members;
    raft::log_index last = 0, commit = 0, applied = 0;
    /// The number of records that this node has proposed and that are not yet
    /// committed.
    std::uint64_t waiting = 0;
    std::vector<peer> peers;
  };

  /// Counters for all groups together, since the start of the node.
  struct totals {
    std::uint64_t leader_changes = 0;
    /// The number of this node's proposals that were committed, and the sum of
    /// their commit latencies.
    std::uint64_t commits = 0, commit_ms = 0;
    /// The number of proposals that timed out, and the number of reads that
    /// timed out while they waited for this node to catch up (read barriers).
    std::uint64_t proposals_expired = 0, barriers_expired = 0;
    /// The number of invalid records received from peers.
    std::uint64_t records_refused = 0;
    std::uint64_t digests_differing = 0;
  };

  /// The groups, sorted by id. Groups that were already quarantined when the
  /// node started are left out.
  std::vector<group> groups;
  totals total;
  /// True if this node's wall clock is more than an hour ahead of the clocks of
  /// a majority of the members.
  bool clock_ahead = false;
  /// A text that explains why logins or SENDs would fail on this node. It is
  /// empty if the node is ready.
  std::string not_ready;
  /// A text that names the configured members that do not respond, are not yet
  /// voters or have a quarantined replica. It is empty if there are none.
  std::string missing;
};

} // namespace jindou
