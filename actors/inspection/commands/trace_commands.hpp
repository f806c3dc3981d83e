#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds the commands `slow`, `why` and `tap`, which read the message traces.
void add_trace_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
