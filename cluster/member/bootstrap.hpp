#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/roster.hpp"

namespace jindou::cluster {

/// Lets the first member make voters of the others in the groups that it still
/// has alone. Not before they have nearly caught up in all of them: from then
/// on it needs them, and they are of no use to clients while they lack one.
void found_groups(roster& all, const catch_up& old_entries);

} // namespace jindou::cluster
