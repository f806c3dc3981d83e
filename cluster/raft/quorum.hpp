#pragma once

#include "messages/raft/raft.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// True if `x` has at least one voter and at most `cluster_members_max`
/// members, and if its ids are sorted, unique and not 0.
bool well_formed(const membership& x);

/// The membership that one replica uses, with functions that compute
/// majorities. It is the newest one in the replica's log, even if that entry is
/// not committed. A blank replica has no members.
class quorum {
public:
  explicit quorum(membership members) : current_(std::move(members)) {
    // nop
  }

  const std::vector<member>& members() const {
    return current_.all;
  }

  /// Returns the index of the log entry that has set these members.
  log_index at() const {
    return current_.at;
  }

  /// True if `id` is a voter or a learner.
  bool contains(replica_id id) const {
    return std::ranges::find(members(), id, &member::id) != members().end();
  }

  bool is_voter(replica_id id) const {
    return std::ranges::any_of(members(), [id](const member& x) {
      return x.id == id && x.role == member_role::voter;
    });
  }

  /// True if `holds(id)` returns true for more than half of the voters.
  template <class Predicate>
  bool agrees(Predicate holds) const {
    int lead = 0;
    for (const auto& x : members())
      if (x.role == member_role::voter)
        lead += holds(x.id) ? 1 : -1;
    return lead > 0;
  }

  /// Returns the highest index that a majority of the voters has reached, where
  /// `match(id)` is the index of one voter. The algorithm is quadratic, but
  /// there are at most seven members and it allocates no memory.
  template <class Match>
  log_index reached(Match match) const {
    log_index res = 0;
    for (const auto& x : members()) {
      auto index = match(x.id);
      if (index > res && agrees([&](auto id) { return match(id) >= index; }))
        res = index;
    }
    return res;
  }

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(current_);
  }

private:
  membership current_;
};

} // namespace jindou::raft
