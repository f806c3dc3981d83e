#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {

/// What a RAFT HOST shows of itself to shell, greeting, /readyz and metrics.
struct raft_snapshot {
  /// The replica of a group on another node.
  struct peer {
    node_id node = 0;
    /// As the leader knows it; elsewhere as that node has last said.
    raft::log_index match = 0;
    raft::log_index applied = 0;
    /// Since its last beat; -1: none has come.
    std::int64_t age_ms = -1;
  };

  struct group {
    group_id id = 0;
    raft::replica_id replica = 0;
    /// "leader", "follower", "candidate", "guest" or "aside".
    std::string_view role;
    raft::term_t term = 0;
    /// 0: none known.
    node_id leader = 0;
    bool has_read_lease = false;
    /// In force here: none at a guest, one until the founding.
    std::vector<raft::member> members;
    raft::log_index last = 0, commit = 0, applied = 0;
    /// Records proposed here and not yet committed.
    std::uint64_t waiting = 0;
    std::vector<peer> peers;
  };

  /// Counted since the start, over all groups.
  struct totals {
    std::uint64_t leader_changes = 0;
    /// Proposals of this node that were committed, and the time that took.
    std::uint64_t commits = 0, commit_ms = 0;
    /// Proposals and barriers that met their deadline.
    std::uint64_t proposals_expired = 0, barriers_expired = 0;
    /// Records of peers that made no sense.
    std::uint64_t records_refused = 0;
    std::uint64_t digests_differing = 0;
  };

  /// By id; without those that were set aside before the start.
  std::vector<group> groups;
  totals total;
  /// The wall clock is more than an hour ahead of those of the others.
  bool clock_ahead = false;
  /// Why log-ins or SENDs would fail at this member, in words; empty: ready.
  std::string not_ready;
  /// Listed members that are no voters yet or are not heard, in words.
  std::string missing;
};

} // namespace jindou
