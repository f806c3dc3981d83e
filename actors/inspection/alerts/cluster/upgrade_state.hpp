#pragma once

#include "messages/raft/feature_level.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <string>
#include <string_view>

namespace jindou::actors::inspection {

/// The progress of a rolling upgrade, as this node sees it.
struct upgrade_state {
  /// The lowest feature level of the Raft groups. Replicas that are empty or
  /// quarantined do not count, because they do not know the level of their
  /// group. It is 0 if this node has no other replicas.
  feature_level level = 0;
  /// True if all groups have the newest level and, in a cluster, a member list
  /// exists.
  bool finalized = false;
  /// True if the cluster waits for `upgrade finalize`: a majority of the
  /// members is alive, and all of those are upgraded.
  bool due = false;
  /// What the operator should do next, without a final full stop.
  std::string next = {};
  /// The same for programs: "nothing", "join", "finalizing", "upgrade_node",
  /// "start_node" or "finalize". `step_node` is 0 if the step names no node.
  std::string_view step = "nothing";
  node_id step_node = 0;
};

upgrade_state upgrade_state_of(const raft_snapshot& x);

} // namespace jindou::actors::inspection
