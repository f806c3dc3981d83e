#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/roster.hpp"

namespace jindou::cluster {

/// Completes the creation of a cluster. The first member (the bootstrap node)
/// starts as the only voter of each Raft group. On that node, this function
/// makes the other members voters too. It does nothing until they have nearly
/// caught up in all groups that still have one voter. The reason is that the
/// node needs them for a quorum afterwards, and that they cannot serve clients
/// while they lag in any group.
void bootstrap_groups(roster& all, const catch_up& old_entries);

} // namespace jindou::cluster
