#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds `version`.
void add_version_command(registry& to, const node_parts& of);

/// Adds `config`.
void add_config_command(registry& to, const node_parts& of);

/// Adds `log`.
void add_log_command(registry& to);

/// Adds `kick`.
void add_kick_command(registry& to, const node_parts& of);

/// Adds `quarantine`.
void add_quarantine_command(registry& to, const node_parts& of);

/// Adds `help`, which tells of all that are there by then and of itself.
void add_help_command(registry& to);

} // namespace jindou::actors::inspection
