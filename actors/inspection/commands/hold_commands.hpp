#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds what stops a single actor: `hold`, `step`, `release`.
void add_hold_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
