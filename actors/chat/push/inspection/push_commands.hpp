#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Adds the command `push`. It also lets `why` explain the push and the
/// reminder of the message, if they are on. Call it after `spread_over_nodes`.
void add_push_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
