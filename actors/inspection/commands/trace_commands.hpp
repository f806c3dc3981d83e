#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

/// Adds what looks at single messages: `slow`, `why`, `tap`.
void add_trace_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
