#pragma once

#include "apps/move/file/merge/chat_history.hpp"

namespace jindou::moving {

/// Writes the deletion, the edit, the reactions and the pin of a message that
/// the node has as `stored`.
void write_changes_of_message(import_run& run, const chat_plan& chat,
                              chat_history& history, const staged_message& x,
                              const message_on_node& stored);

/// Writes the new pins that `write_changes_of_message` has left for the end.
void write_waiting_pins(import_run& run, const chat_plan& chat,
                        chat_history& history);

} // namespace jindou::moving
