#pragma once

#include "cluster/member/barrier_queue.hpp"
#include "cluster/member/read_lease.hpp"
#include "cluster/member/readiness.hpp"
#include "cluster/member/roster.hpp"

#include <array>
#include <cstdint>
#include <vector>

namespace jindou::cluster {

/// Keeps a member from reading what is out of date: publishes the trust of each
/// group, and answers barriers. Both rest on the same exchange: a beat of this
/// node, and the leader's beat that echoes it.
class view_guard {
public:
  view_guard(roster& all, readiness& ready);

  /// Keeps a barrier for `settle`.
  void await(const barrier& what) {
    asked_.push_back(what);
  }

  /// Takes a peer's last beat, which the cores have heard.
  void heard(const peer_node& from);

  /// Looks at the groups that were touched, before anything of this turn
  /// leaves.
  void settle();

  /// Fills in what a beat says of trust. Shape: `row.ready` is set.
  void fill(const hosted_replica& x, const peer_node& to, group_row& row);

  /// Fails the barriers whose deadline is at or before `now`.
  void expire(std::int64_t now, errc why);

  bool has_read_lease(group_id group) const {
    return roster_.now.steady < groups_[group].until;
  }

private:
  struct of_group {
    cluster::read_lease read_lease;
    barrier_queue::progress progress = {};
    std::int64_t until = long_ago; // as published
    bool leads = false;            // likewise
    bool leased = false;
  };

  /// A peer waits to hear that these indexes are applied here.
  struct report {
    std::vector<raft::log_index> owed; // by group, without those that are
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
