#pragma once

#include "cluster/member/reads/view_guard.hpp"
#include "cluster/member/roster.hpp"

namespace jindou::cluster {

/// Brings each Raft group that this node leads in line with the member list. It
/// raises the group to the target level, and then changes one member at a time.
/// All progress is in the logs, so the next leader can continue at any point.
void keep_groups(roster& all, view_guard& views);

} // namespace jindou::cluster
