#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds `nodes`, `links`, `raft`, `lag` and `transfer`.
void add_cluster_commands(registry& to, const node_parts& of);

/// Has those commands that list what each node has for itself ask all members,
/// or the one of `--node`.
void spread_over_nodes(registry& all, const node_parts& of);

} // namespace jindou::actors::inspection
