#pragma once

#include "cluster/member/barrier_queue.hpp"
#include "cluster/member/read_lease.hpp"
#include "cluster/member/readiness.hpp"
#include "cluster/member/roster.hpp"

#include <array>
#include <cstdint>
#include <vector>

namespace jindou::cluster {

/// Prevents a member from reading outdated state. It publishes the read lease
/// of each group and completes read barriers. Both use the same exchange: this
/// node sends a heartbeat, and the leader echoes it in its own heartbeat.
class view_guard {
public:
  view_guard(roster& all, readiness& ready);

  /// Stores a read barrier until the next call of `settle`.
  void await(const barrier& what) {
    asked_.push_back(what);
  }

  /// Updates leases and barriers from the peer's last heartbeat. The Raft cores
  /// must have processed that heartbeat first.
  void heard(const peer_node& from);

  /// Updates the leases and barriers of the groups that received input. Call
  /// this before the messages of the current flush are sent.
  void settle();

  /// Fills in the read lease fields of a heartbeat row for peer `to`.
  /// Shape: the caller has already filled in `row.ready` and `row.raft`.
  void fill(const hosted_replica& x, const peer_node& to, group_row& row);

  /// Fails each read barrier whose deadline is at or before `now` with the
  /// error `why`.
  void expire(std::int64_t now, errc why);

  bool has_read_lease(group_id group) const {
    return roster_.now.steady < groups_[group].until;
  }

private:
  struct of_group {
    cluster::read_lease read_lease;
    barrier_queue::progress progress = {};
    // The lease end last published in `cache_validity`.
    std::int64_t until = long_ago;
    bool leads = false; // The leader flag last published in `cache_validity`.
    bool has_leader_lease = false;
  };

  /// A peer's request for a heartbeat as soon as this node has applied certain
  /// indexes.
  struct report {
    // The index to wait for in each group. Groups are removed from the end as
    // they reach their index.
    std::vector<raft::log_index> owed;
    bool asked = false;
  };

  void admit(barrier& what);
  void settle(const hosted_replica& x);
  void lead(const hosted_replica& x, raft::log_index commit);
  void advance_barriers(const hosted_replica& x);
  void send_report(peer_node& to);
  void answer();

  roster& roster_;
  readiness& readiness_;
  std::vector<of_group> groups_;
  std::vector<barrier> asked_;
  barrier_queue barriers_;
  std::array<report, members_max> reports_;
};

} // namespace jindou::cluster
