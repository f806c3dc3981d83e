#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds `health`, `node` and `alerts`.
void add_health_commands(registry& to, const node_parts& of);

/// Adds `pools`.
void add_pools_command(registry& to, const node_parts& of);

/// Adds `ps` and `top`.
void add_top_commands(registry& to, const node_parts& of);

/// Adds `show`.
void add_show_command(registry& to, const node_parts& of);

/// Adds `queue`.
void add_queue_command(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
