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

/// Another member, as this one knows it.
struct peer_node {
  node_id node = 0;
  member_place place = 0;
  peer_stream stream;
  heartbeat_exchange heartbeats = {};
  /// Its last beat on this link; has a row for each group.
  heartbeat last = {};
  /// By group, from its last greeting; 0: none that counts.
  std::vector<raft::replica_id> replicas = {};
  /// It has sent nonsense on this link.
  bool blamed = false;
};

/// What all parts of a member look at: who is there, and what time it is.
struct roster {
  roster(replica_set& own, member_options given);

  /// Returns null for this node and for strangers.
  peer_node* peer_of(node_id node);
  peer_node* peer_of(const hosted_replica& x, raft::replica_id id);

  /// Returns the peer whose beat says that it is the ready leader, if any.
  peer_node* ready_leader(const hosted_replica& x);

  /// Returns the node that leads, or 0.
  node_id leader_of(const hosted_replica& x) const;

  /// Returns how many come before a member when a group looks for a leader.
  std::size_t rank(member_place who, group_id group) const {
    return (who + size() - group % size()) % size();
  }

  std::size_t size() const {
    return options.members.size();
  }

  /// Peers that answer.
  std::uint8_t hears() const;

  /// Full disks leave no majority that could store something new.
  bool out_of_space(const hosted_replica& x) const;

  /// By how much the wall clock is ahead of those of a majority, if that is
  /// more than an hour; else 0. Units: ms.
  std::uint64_t clock_error() const;

  /// Counts a record that makes no sense.
  void blame(peer_node& from);

  replica_set& replicas;
  member_options options;
  member_place place = 0;
  std::vector<peer_node> peers;
  /// Of the last flush.
  moment now;
  /// The number of the next beats.
  std::uint64_t round;
  raft_snapshot::totals total;
};

/// Says whether a replica is among the voters in force here.
inline bool votes(const hosted_replica& x, raft::replica_id id) {
  JINDOU_MUTANT_POINT("never-founds", if (x.group() == 0) return true);
  return x.core.shared().quorum().is_voter(id);
}

/// Says whether a replica still waits for the founding entry.
inline bool is_learner(const hosted_replica& x) {
  return !votes(x, x.core.shared().id());
}

} // namespace jindou::cluster
