#pragma once

#include "cluster/raft/config.hpp"

#include <cstddef>
#include <optional>
#include <span>

namespace jindou::cluster {

/// The facts about one voter that a leader uses to decide who should lead the
/// group.
struct contender {
  /// The voter's position in the order of preferred leaders. It is 0 for the
  /// member at position `group mod members`, 1 for the next member, and so on.
  std::size_t rank = 0;
  /// The number of peers that respond to this voter.
  std::size_t hears = 0;
  /// True if the voter is able to lead. A peer must also follow the current
  /// leader.
  bool willing = false;
  /// True if an operator has chosen this voter as the leader.
  bool wished = false;
  /// True if the voter is up to date: it has applied the recently committed
  /// entries.
  bool current = false;
  /// True if the health and the number of reachable peers have been stable for
  /// a while, for both this voter and the leader.
  bool steady = false;
};

/// Returns the position in `others` of the voter that should replace `leader`,
/// or nothing if the leader should stay. If `must_go` is true, a voter that
/// first has to catch up can also be chosen.
std::optional<std::size_t> choose_successor(const contender& leader,
                                            std::span<const contender> others,
                                            bool must_go);

/// Returns the Raft timeouts for a member. `rank` is its position in the order
/// of preferred leaders. After a leader fails, the members start elections one
/// after the other, in this order. With 33 groups and random timeouts from one
/// common range, most node failures would cause a split vote in some group.
raft::timeouts timeouts_of_rank(std::size_t rank);

} // namespace jindou::cluster
