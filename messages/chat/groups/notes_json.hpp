#pragma once

#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/wire/json/json_text.hpp"

#include <cstdint>
#include <string_view>

namespace jindou {

/// Adds the member `notes_of` for the notes of a ticket, and for their command
/// channel.
inline void add_notes_of(wire::json_object& to, std::uint8_t type,
                         std::string_view id) {
  if (const auto ticket = ticket_of_notes(type, without_command_suffix(id));
      !ticket.empty())
    to.text("notes_of", ticket);
}

} // namespace jindou
