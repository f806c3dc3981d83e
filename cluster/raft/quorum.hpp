#pragma once

#include "messages/raft/raft.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// The membership in force at one replica, and what a majority of it says. A
/// guest, which waits for the founding entry, has no members.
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

  /// Says whether `holds(id)` for more than half of the voters.
  template <class Predicate>
  bool agrees(Predicate holds) const {
    int lead = 0;
    for (const auto& x : all_)
      if (x.role == member_role::voter)
        lead += holds(x.id) ? 1 : -1;
    return lead > 0;
  }

  /// Returns the largest index that `match(id)` reaches for a majority.
  /// Quadratic in at most five members, and free of allocations.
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

  /// See `core::state`.
  auto state() const {
    return std::tie(all_);
  }

private:
  std::vector<member> all_;
};

} // namespace jindou::raft
