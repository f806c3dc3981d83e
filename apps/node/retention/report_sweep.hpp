#pragma once

#include "actors/node_api/call_loop.hpp"
#include "apps/node/retention/retention_runner.hpp"

namespace jindou::app {

/// Deletes the expired reports of the Raft groups that this node leads. It also
/// counts the open reports of all groups, for the metrics and the alert. After
/// a failure, the next call finds the same reports again.
void sweep_reports(const retention_options& options, actors::call_loop& loop);

} // namespace jindou::app
