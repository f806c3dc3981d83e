#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds the commands `nodes`, `links`, `raft`, `lag` and `transfer`.
void add_cluster_commands(registry& to, const node_parts& of);

/// Wraps the commands that list per-node data, such as `ps`, so that they query
/// all cluster members. With `--node`, they query only that member. Also
/// adds `--node` to the commands that cover only this node by default.
void spread_over_nodes(registry& all, const node_parts& of);

} // namespace jindou::actors::inspection
