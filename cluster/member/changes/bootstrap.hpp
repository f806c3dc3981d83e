#pragma once

#include "cluster/member/roster.hpp"

#include <string>

namespace jindou::cluster {

/// Creates the Raft groups of a new cluster. Only the first node in
/// `cluster.members` does this, and only when all members respond and have
/// blank replicas. The first entry of each group makes all of them voters, so
/// no node ever acknowledges a write without a majority. Returns the feature
/// level that it has given to new groups, or 0.
feature_level bootstrap_groups(roster& all);

/// Returns for which nodes a new cluster is waiting. Returns "" if this node
/// already has a member list or a log entry.
std::string bootstrap_obstacle(const roster& all);

} // namespace jindou::cluster
