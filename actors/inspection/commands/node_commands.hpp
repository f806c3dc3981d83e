#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds the `version` command.
void add_version_command(registry& to, const node_parts& of);

/// Adds the `config` command.
void add_config_command(registry& to, const node_parts& of);

/// Adds the `log` command.
void add_log_command(registry& to);

/// Adds the `connections` command.
void add_connections_command(registry& to, const node_parts& of);

/// Adds the `kick` command.
void add_kick_command(registry& to, const node_parts& of);

/// Adds the `quarantine` command.
void add_quarantine_command(registry& to, const node_parts& of);

/// Adds the `search` command.
void add_search_command(registry& to, const node_parts& of);

/// Adds the `services` command.
void add_services_command(registry& to, const node_parts& of);

/// Adds the `settle` command.
void add_settle_command(registry& to, const node_parts& of);

/// Adds the `busy` command.
void add_busy_command(registry& to, const node_parts& of);

/// Adds the `help` command. Call this last, because `help` describes only
/// itself and the commands that were added before it.
void add_help_command(registry& to);

} // namespace jindou::actors::inspection
