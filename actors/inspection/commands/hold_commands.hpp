#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds the commands `hold`, `step` and `release`, which pause and resume one
/// actor.
void add_hold_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
