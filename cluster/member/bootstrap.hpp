#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/roster.hpp"

namespace jindou::cluster {

/// On the bootstrap node, turns the learners into voters in each group in which
/// it is still the sole voter. Does nothing until the learners have nearly
/// caught up in all of these groups. The reason is that the node depends on
/// them for a quorum afterwards, and that they cannot serve clients while they
/// lag in any group.
void bootstrap_groups(roster& all, const catch_up& old_entries);

} // namespace jindou::cluster
