#pragma once

#include "cluster/raft/config.hpp"

#include <cstddef>
#include <optional>
#include <span>

namespace jindou::cluster {

/// A voter, as the leader of a group sees it.
struct contender {
  /// 0 for the member at `group mod members`, 1 for the next, and so on.
  std::size_t rank = 0;
  /// Peers that answer it.
  std::size_t hears = 0;
  /// It follows, and nothing keeps it from leading.
  bool willing = false;
  /// An operator wants it to lead.
  bool wished = false;
  /// It has applied what was committed a moment ago.
  bool current = false;
  /// What is said here of it, and of the leader, has been so for a while.
  bool steady = false;
};

/// Returns which of `others` should lead in place of `leader`, if any. One that
/// `must_go` takes a successor that has to catch up first, too.
std::optional<std::size_t> choose_successor(const contender& leader,
                                            std::span<const contender> others,
                                            bool must_go);

/// Returns the timeouts of the member of this rank. Those who lose their leader
/// campaign one after the other: with 33 groups, times drawn from one range
/// would split some vote at most deaths.
raft::timeouts timeouts_of_rank(std::size_t rank);

} // namespace jindou::cluster
