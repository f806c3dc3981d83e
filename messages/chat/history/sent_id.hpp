#pragma once

#include "messages/basics/channel_id.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <string_view>

namespace jindou {

/// Returns the channel id as the sender of a message wrote it. Receivers see
/// this id. The record contains it only if it cannot be derived from the stored
/// channel id.
inline std::string_view sent_id_of(const channel_key& stored,
                                   const command::append_message& x) {
  if (!x.sent_id.empty())
    return x.sent_id;
  auto id = without_command_suffix(stored.id);
  if (stored.type != channel_type::person && stored.type != channel_type::agent)
    return id;
  auto ends = split_channel_id(id);
  if (!ends)
    return id;
  return ends->first == x.from_uid ? ends->second : ends->first;
}

} // namespace jindou
