#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Adds the command `push`. If a provider is on, it also lets `why` explain the
/// push of the message. Call it after `spread_over_nodes`.
void add_push_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
