#pragma once

#include "cluster/host_options.hpp"
#include "cluster/member/heartbeat_exchange.hpp"
#include "cluster/member/peer_codec.hpp"
#include "cluster/member/peer_stream.hpp"
#include "cluster/replica_set.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstddef>
#include <cstdint>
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
  /// The peer's replica id for each group, from its last handshake. 0 means
  /// that the peer has no valid replica of the group.
  std::vector<raft::replica_id> replicas = {};
  /// True if the peer has sent an invalid record on the current connection.
  bool blamed = false;
};

/// The state that all components of a member share: the local replicas, the
/// peers and the current time.
struct roster {
  roster(replica_set& own, member_options given);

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
  std::size_t rank(member_place who, group_id group) const {
    return (who + size() - group % size()) % size();
  }

  std::size_t size() const {
    return options.members.size();
  }

  /// Returns the number of peers that respond to this node's heartbeats.
  std::uint8_t hears() const;

  /// True if so many disks are full that no reachable majority can store new
  /// entries in the group of `x`.
  bool out_of_space(const hosted_replica& x) const;

  /// Returns how far the local wall clock is ahead of the clocks of a majority.
  /// Returns 0 if the difference is an hour or less.
  /// Units: ms.
  std::uint64_t clock_error() const;

  /// Counts an invalid record from a peer. Raises an alarm for the first one on
  /// each connection.
  void blame(peer_node& from);

  replica_set& replicas;
  member_options options;
  member_place place = 0;
  std::vector<peer_node> peers;
  /// The current time, as passed to the latest `member::begin_flush`.
  moment now;
  /// The number that the next heartbeats to all peers will carry. Every call of
  /// `member::end_flush` increases it.
  std::uint64_t round;
  raft_snapshot::totals total;
};

/// True if replica `id` is a voter in the membership that `x` currently uses.
inline bool votes(const hosted_replica& x, raft::replica_id id) {
  JINDOU_MUTANT_POINT("never-founds", if (x.group() == 0) return true);
  return x.core.shared().quorum().is_voter(id);
}

/// True if `x` is a learner (a replica that is not a voter yet). It becomes a
/// voter through the bootstrap entry, the log entry that lists all members.
inline bool is_learner(const hosted_replica& x) {
  return !votes(x, x.core.shared().id());
}

} // namespace jindou::cluster
