#pragma once

#include "messages/raft/raft.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// The membership that one replica currently uses, with functions that compute
/// majorities. The member list of a learner is empty until it has the log entry
/// that lists the voters (the bootstrap entry).
class quorum {
public:
  explicit quorum(membership members) : all_(std::move(members.all)) {
    // nop
  }

  const std::vector<member>& members() const {
    return all_;
  }

  bool is_voter(replica_id id) const {
    return std::any_of(all_.begin(), all_.end(), [id](const member& x) {
      return x.id == id && x.role == member_role::voter;
    });
  }

  /// True if `holds(id)` returns true for more than half of the voters.
  template <class Predicate>
  bool agrees(Predicate holds) const {
    int lead = 0;
    for (const auto& x : all_)
      if (x.role == member_role::voter)
        lead += holds(x.id) ? 1 : -1;
    return lead > 0;
  }

  /// Returns the highest index that a majority of the voters has reached, where
  /// `match(id)` is the index of one voter. The algorithm is quadratic, but
  /// there are at most five members and it allocates no memory.
  template <class Match>
  log_index reached(Match match) const {
    log_index res = 0;
    for (const auto& x : all_) {
      auto index = match(x.id);
      if (index > res && agrees([&](auto id) { return match(id) >= index; }))
        res = index;
    }
    return res;
  }

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(all_);
  }

private:
  std::vector<member> all_;
};

} // namespace jindou::raft
