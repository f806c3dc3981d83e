#pragma once

#include "cluster/host_options.hpp"
#include "cluster/member/heartbeat_exchange.hpp"
#include "cluster/member/member_status.hpp"
#include "cluster/member/peer_codec.hpp"
#include "cluster/member/peer_stream.hpp"
#include "cluster/member/slow/pace.hpp"
#include "cluster/replica_set.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::cluster {

/// The information that this node has about another member of the cluster.
struct peer_node {
  node_id node = 0;
  member_place place = 0;
  peer_stream stream;
  heartbeat_exchange heartbeats = {};
  /// The last heartbeat received from the peer. Its `rows` always has one
  /// element for each Raft group.
  heartbeat last = {};
  /// The last status received from the peer, with one row for each group. Until
  /// the first one arrives on a link, it has the replica ids of the handshake.
  member_status status = {};
  /// True if a status has arrived on this link.
  bool has_status = false;
  /// The last status sent to the peer on this link, encoded.
  byte_vector status_sent = {};
  /// The replica ids from `status` that this node accepts. An id is 0 if it is
  /// invalid, or if the member list does not admit the peer's data directory.
  std::vector<raft::replica_id> replicas = {};
  /// The values of the last link that was up.
  std::string data_uuid = {};
  feature_level level = first_feature_level;
  member_profile_ptr profile = {};
  /// The highest boot number of all links to a node with this id.
  std::uint64_t highest_boot = 0;
  /// True if the peer has sent an invalid record on the current connection.
  bool blamed = false;
  link_pace pace = {};
  /// The last reports that were received and sent on this link.
  pace_report report = {}, report_sent = {};

  /// True if the peer responds to heartbeats, and its link is not slow.
  bool punctual() const {
    return heartbeats.alive() && !pace.slow();
  }
};

/// The state that all components of a member share: the local replicas, the
/// peers and the current time.
struct roster {
  roster(replica_set& own, member_options given);

  /// Derives `members`, `place` and `peers` from `list`, or from the options if
  /// no list has this node. The peers that stay keep their state.
  void seat();

  /// Returns the entry of this node or of a peer in `members`.
  const listed_member& entry_of(node_id node) const;

  /// True if the node of `p` may take part in the Raft groups. Its program must
  /// know the target level. Without a member list, the handshake alone has
  /// decided the rest.
  bool admits(const peer_node& p) const;

  /// Returns the number of groups in which the current replica of the member
  /// `node` is a voter, according to the applied memberships.
  std::uint32_t votes_in(node_id node) const;

  /// True if this node is being removed from the cluster.
  bool leaving() const {
    return entry_of(options.self).state == member_state::leaving;
  }

  /// Returns the peer with this node id or replica id. Returns null for this
  /// node and for unknown ids.
  peer_node* peer_of(node_id node);
  peer_node* peer_of(const hosted_replica& x, raft::replica_id id);

  /// Returns the peer that leads the group of `x` and accepts proposals,
  /// according to its last heartbeat. Returns null if there is no such peer.
  peer_node* ready_leader(const hosted_replica& x);

  /// Returns the id of the node that leads the group of `x`, or 0 if no leader
  /// is known.
  node_id leader_of(const hosted_replica& x) const;

  /// Returns the position of member `who` in the order of preferred leaders of
  /// `group`. The default leader has rank 0.
  std::size_t rank(member_place who, group_id group) const;

  std::size_t size() const {
    return members.size();
  }

  /// Returns the number of peers that respond to this node in time.
  std::uint8_t hears() const;

  /// True if so many disks are full that no reachable majority can store new
  /// entries in the group of `x`.
  bool out_of_space(const hosted_replica& x) const;

  /// Derives `time` from `now` and from the clocks of the peers.
  void compare_clocks();

  /// True if a clock that shows `wall` is more than an hour ahead of `time`.
  bool is_ahead(std::uint64_t wall) const {
    return wall > time.now + 3'600'000;
  }

  /// The same for the local wall clock.
  bool clock_ahead() const {
    return is_ahead(now.wall);
  }

  /// Counts an invalid record from a peer. Raises an alarm for the first one on
  /// each connection.
  void blame(peer_node& from);

  replica_set& replicas;
  member_options options;
  /// The newest committed member list that this node knows, or null.
  member_list_ptr list;
  /// The level to which the leaders raise their groups. It is the highest one
  /// that this node has seen in group 0, in a peer's status or in a replica.
  /// With a member list, it is at least the second level.
  feature_level target_level = first_feature_level;
  /// The current members, including this node, sorted by place.
  std::vector<listed_member> members;
  member_place place = 0;
  std::vector<peer_node> peers;
  /// The profile of this node, or null until the node has set it.
  member_profile_ptr profile;
  /// See `member_status::majority_rtt_ms`.
  std::uint16_t majority_rtt_ms = 0;
  /// The current time, as passed to the latest `member::begin_flush`.
  moment now;
  /// The cluster time at that moment. New log entries get this time.
  cluster_time time;
  /// The number that the next heartbeats to all peers will carry. Every call of
  /// `member::end_flush` increases it.
  std::uint64_t round;
  raft_snapshot::totals total;
  /// The pace of this node's store, and what it tells the peers.
  store_pace pace;
  pace_report report;
};

/// True if replica `id` is a voter in the membership that `x` currently uses.
inline bool votes(const hosted_replica& x, raft::replica_id id) {
  return x.core.shared().quorum().is_voter(id);
}

/// True if `x` is not a voter. It is then a learner, or not a member at all.
inline bool is_learner(const hosted_replica& x) {
  return !votes(x, x.core.shared().id());
}

/// Returns the number of voters in the membership that `x` currently uses.
inline std::size_t voter_count(const hosted_replica& x) {
  return static_cast<std::size_t>(
    std::ranges::count(x.core.shared().quorum().members(),
                       raft::member_role::voter, &raft::member::role));
}

/// True if `x` has neither log entries nor a membership.
inline bool is_blank(const hosted_replica& x) {
  return x.core.last() == 1 && x.core.shared().quorum().members().empty();
}

/// True if `x` has applied the entry that made it a member of its group.
inline bool has_joined(const hosted_replica& x) {
  const auto& self = x.core.shared();
  return std::ranges::count(self.applied_members().all, self.id(),
                            &raft::member::id)
         > 0;
}

} // namespace jindou::cluster
