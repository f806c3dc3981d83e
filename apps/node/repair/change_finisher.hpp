#pragma once

#include "actors/node_api/node_port.hpp"
#include "messages/metrics/metrics.hpp"

#include <thread>

namespace jindou::app {

/// Starts the thread that finishes interrupted changes in the Raft groups that
/// this node leads (`actors/node_api/repair_pass.hpp`).
/// Shape: `node` outlives the thread.
std::jthread start_change_finisher(actors::node_port& node, metrics_ptr stats);

} // namespace jindou::app
