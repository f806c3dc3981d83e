#pragma once

#include "messages/basics/ids.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/peers/member_profile.hpp"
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
    /// True if the peer responds and its replica is up to date.
    bool current = false;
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
    /// empty on a replica that has not received a membership yet.
    std::vector<raft::member> members;
    raft::log_index last = 0, commit = 0, applied = 0;
    /// The number of records that this node has proposed and that are not yet
    /// committed.
    std::uint64_t waiting = 0;
    std::vector<peer> peers;
    /// The feature level that this replica has applied.
    feature_level level = first_feature_level;
    /// The log index of `members`, and that of the newest membership that this
    /// replica has applied.
    raft::log_index members_at = 0, applied_members_at = 0;

    /// Returns the nodes that are voters in `members`.
    std::vector<node_id> voters() const;

    /// True if the replica on `node` works and is up to date. `node` can be
    /// this node.
    bool is_current(node_id node) const;
  };

  /// The progress of the snapshots that one node is receiving.
  struct copy {
    /// The number of groups that still need a snapshot.
    std::uint32_t groups_left = 0;
    /// An estimate, which includes the groups that have not started yet.
    std::uint64_t bytes_left = 0;
    /// Units: bytes per second.
    std::uint64_t rate = 0;
    /// What keeps the snapshots from making progress, or "".
    std::string blocked = {};

    bool operator==(const copy&) const = default;
  };

  /// The status of one member of the cluster, which can be this node.
  struct member {
    /// Its entry in the member list, or in `cluster.members` if there is no
    /// list.
    listed_member listed;
    /// True for this node, and for a peer that responds to heartbeats.
    bool alive = false;
    /// The highest feature level that its program knows. For a peer that is not
    /// linked, the value is that of the last link.
    feature_level level = first_feature_level;
    /// The number of groups in which its current data directory is a voter.
    std::uint32_t votes_in = 0;
    raft_snapshot::copy copy = {};
    /// What the addition, replacement or removal of the member is waiting for.
    /// It is empty if nothing blocks it.
    std::string blocked = {};
    /// The number of other members that respond to it.
    std::uint8_t hears = 0;
    /// True for a peer that declines to lead, because it is stopping or has a
    /// problem with its disk or its clock.
    bool unfit = false;
    /// How far its wall clock is ahead of `time_ms`. The value is negative for
    /// a clock that is behind, and 0 for a member that does not respond.
    std::int64_t clock_offset_ms = 0;
    /// The last profile of the member. It stays known while the member is down.
    member_profile_ptr profile = {};
    /// True if it responds, and its store rejects new messages.
    bool disk_full = false;

    /// See `peer::link_state::is_upgraded`.
    bool is_upgraded() const {
      return level >= newest_feature_level;
    }

    /// True if `upgrade finalize` waits for the member while it is down. The
    /// cluster does not expect members in other states to run.
    bool is_expected() const {
      return listed.state == member_state::active
             || listed.state == member_state::joining;
    }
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
    /// The number of snapshots that this node has installed, and the size of
    /// the snapshot chunks that it has sent and received.
    std::uint64_t snapshots_installed = 0;
    std::uint64_t snapshot_bytes_sent = 0, snapshot_bytes_received = 0;
  };

  /// The groups, sorted by id. Groups that were already quarantined when the
  /// node started are left out.
  std::vector<group> groups;
  /// The number of Raft groups, including those that `groups` leaves out.
  std::size_t group_count = 0;
  /// The committed member list. It is null on a single node, and in a cluster
  /// at the first feature level.
  member_list_ptr list;
  /// The level to which the leaders raise their groups. A single node does not
  /// set it.
  feature_level target_level = first_feature_level;
  /// All members, including this node. It is empty on a single node.
  std::vector<member> members;
  /// The profile of this node. It is null on a single node.
  member_profile_ptr profile;
  totals total;
  /// The cluster time in ms since 1970, which is the median of the members'
  /// wall clocks. A single node does not set it.
  std::uint64_t time_ms = 0;
  /// The value of `boot_clock_ms` at `time_ms`.
  std::int64_t time_steady_ms = 0;
  /// True if `time_ms` fits the last known clocks of a majority of the members.
  bool time_has_majority = false;
  /// True if a majority of the members responds and confirms `time_ms`.
  bool clocks_agree = false;
  /// True if this node's wall clock is more than an hour ahead of `time_ms`.
  bool clock_ahead = false;
  /// A text that explains why logins or SENDs would fail on this node. It is
  /// empty if the node is ready.
  std::string not_ready;
  /// A text that names the configured members that do not respond, are not yet
  /// voters or have a quarantined replica. It is empty if there are none.
  std::string missing;

  /// True if the groups reach the newest level only after `upgrade finalize`.
  bool awaits_finalize() const;
};

} // namespace jindou
