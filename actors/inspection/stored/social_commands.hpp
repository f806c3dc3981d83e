#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"

/// The commands for profiles, reactions, receipts and presence.
namespace jindou::actors::inspection {

void add_names_command(registry& to, const node_parts& of);
void add_reactions_command(registry& to, const node_parts& of);
void add_receipts_command(registry& to, const node_parts& of);
void add_presence_command(registry& to, const node_parts& of);

} // namespace jindou::actors::inspection
