#pragma once

#include "cluster/member/readiness.hpp"
#include "cluster/member/reads/barrier_queue.hpp"
#include "cluster/member/reads/read_lease.hpp"
#include "cluster/member/roster.hpp"

#include <array>
#include <cstdint>
#include <vector>

namespace jindou::cluster {

/// Prevents this node from reading outdated state, in two ways. A read lease
/// allows the node to use cached data of a Raft group for a short time. A read
/// barrier delays a read until the node has caught up with the leader. Both use
/// the same exchange: this node sends a heartbeat, and the leader confirms it
/// in its own heartbeat.
class view_guard {
public:
  view_guard(roster& all, readiness& ready);

  /// Queues a read barrier, which is a request to wait until this node has
  /// caught up with the leaders. The next call of `settle` starts it.
  void await(const barrier& what) {
    asked_.push_back(what);
  }

  /// Updates the read leases and the waiting read barriers from the peer's last
  /// heartbeat. The local Raft replicas must have processed that heartbeat
  /// first.
  void heard(const peer_node& from);

  /// Publishes the current read leases and responds to the read barriers that
  /// have finished, for the groups that received input. Call this before the
  /// pending messages are sent to the peers.
  void settle();

  /// Writes the read lease that this node grants to peer `to` into `row`, the
  /// part of an outgoing heartbeat for the group of `x`.
  /// Shape: the caller has already filled in `row.ready` and `row.raft`.
  void fill(const hosted_replica& x, const peer_node& to, group_row& row);

  /// Fails each read barrier whose deadline is at or before `now` with the
  /// error `why`.
  void expire(std::int64_t now, errc why);

  /// Forgets what is known about the replica at a place in `group`, because
  /// another replica now has that place.
  void forget(group_id group, member_place who);

  /// True if no lease of the peer `node` is valid in a group that this node
  /// leads.
  bool lease_expired(group_id group, node_id node);

  bool has_read_lease(group_id group) const {
    return roster_.now.steady < groups_[group].until;
  }

private:
  struct of_group {
    cluster::read_lease read_lease;
    barrier_queue::progress progress = {};
    // The end time of the read lease, as last published to other threads
    // through `cache_validity`.
    std::int64_t until = long_ago;
    // True if this node leads the group, as last published to other threads
    // through `cache_validity`.
    bool leads = false;
    // If it is false, other threads get neither of the two values above.
    bool is_served = false;
    bool has_leader_lease = false;
  };

  /// A peer's request for a heartbeat as soon as this node has applied certain
  /// indexes.
  struct report {
    // The log index that this node must apply in each group before it sends the
    // heartbeat. Groups are removed from the end as they reach their index.
    std::vector<raft::log_index> owed;
    bool asked = false;
  };

  void admit(barrier& what);
  void settle(const hosted_replica& x);
  read_lease::seats seats_of(const hosted_replica& x) const;
  void lead(const hosted_replica& x, raft::log_index commit);
  void advance_barriers(const hosted_replica& x);
  void send_report(peer_node& to);
  void answer();

  roster& roster_;
  readiness& readiness_;
  std::vector<of_group> groups_;
  std::vector<barrier> asked_;
  barrier_queue barriers_;
  std::array<report, cluster_members_max> reports_;
};

} // namespace jindou::cluster
