#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Adds the commands `events` and `rejections`.
void add_event_commands(registry& to, const node_parts& of);

/// Runs `events` on all nodes, with the arguments and options of `asked`.
waiting<table> read_events(shell_call& call, request asked);

} // namespace jindou::actors::inspection
