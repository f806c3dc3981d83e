#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds the commands `health`, `node` and `alerts`.
void add_health_commands(registry& to, const node_parts& of);

/// Adds the `pools` command.
void add_pools_command(registry& to, const node_parts& of);

/// Adds the commands `ps` and `top`.
void add_top_commands(registry& to, const node_parts& of);

/// Adds the `show` command.
void add_show_command(registry& to, const node_parts& of);

/// Adds the `queue` command.
void add_queue_command(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
