#pragma once

#include "cluster/member/roster.hpp"

#include <string>

namespace jindou::cluster {

/// Returns the operator's step for a cluster whose data is too old to be
/// served, or "".
std::string old_level_obstacle(const roster& all);

/// Opens the gate `cache_validity::is_upgraded` when it is due.
void note_upgrade(const roster& all);

} // namespace jindou::cluster
