#pragma once

#include "apps/move/v2/old_state.hpp"

#include <string_view>

/// Interprets the entries of v2's slot logs, as GET /cluster/logs shows them.
/// v2 makes every change of a token, channel record, list or stored
/// conversation through these logs, and never truncates them. Pure.
namespace jindou::moving {

/// Applies one entry to `to`, and marks what it changes as stale. The entries
/// of one slot must come in order. It is harmless to apply them to a state that
/// was read from v2 after they were written.
void apply_entry(std::string_view command, const json& content, old_state& to);

/// False if `apply_entry` can miss what an entry changes. Another version of v2
/// can have other commands, or show an entry without its content.
bool is_understood(std::string_view command, const json& content);

/// True if a client or a back end must have caused an entry. v2 writes the
/// others by itself or for a read.
bool is_outside_change(std::string_view command);

} // namespace jindou::moving
