#pragma once

#include "actors/inspection/shell_command.hpp"

namespace jindou::actors::inspection {

void add_find_command(registry& to, const node_parts& of);

/// Adds `history`, `message` and `payload`.
void add_message_commands(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
