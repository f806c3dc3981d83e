#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"

#include <cstdint>

namespace jindou::raft {

/// A change of one member of a Raft group.
struct member_change {
  enum class what : std::uint8_t {
    add_learner,
    promote, ///< Makes a learner a voter.
    remove,  ///< Removes a learner, or a voter other than the leader.
  };
  what kind = what::add_learner;
  replica_id id = 0;
  /// The node that runs the replica. Only `add_learner` uses it.
  node_id node = 0;

  friend bool operator==(const member_change&, const member_change&) = default;
};

} // namespace jindou::raft
