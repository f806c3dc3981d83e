#pragma once

#include "cluster/raft/member_change.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/raft.hpp"

#include <optional>
#include <span>

namespace jindou::cluster {

/// What the leader of a Raft group knows about one other node. The node is in
/// the member list, or in the group's membership, or in both.
struct node_facts {
  node_id node = 0;
  /// A node that is not in the member list counts as `leaving`.
  member_state state = member_state::leaving;
  /// The replica that the node has now, or 0 if it is not known.
  raft::replica_id replica = 0;
  /// True if the node responds, and has a boot number that it may keep.
  bool alive = false;
  /// True if its replica has nearly all entries of the group.
  bool caught_up = false;
  /// True while it receives a snapshot of any group.
  bool copying = false;
  /// True if it certainly holds no read lease for the group.
  bool lease_expired = false;
};

/// Returns the next step that brings the membership `now` of a Raft group
/// closer to the member list, if one is possible. Removals come first, because
/// a dead voter raises the majority and cannot contribute to it.
/// Shape: `others` has all nodes except the leader.
std::optional<raft::member_change>
next_change(std::span<const raft::member> now,
            std::span<const node_facts> others);

} // namespace jindou::cluster
