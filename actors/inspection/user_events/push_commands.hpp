#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Adds the command `push`.
void add_push_command(registry& to, const node_parts& of);

/// Lets `why` also explain the push of the message, if a provider is on. Call
/// it after `spread_over_nodes`.
void explain_pushes(registry& all, const node_parts& of);

} // namespace jindou::actors::inspection
