#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>

namespace jindou {

/// The payload type of the messages in which the system account tells a user
/// group who has joined, left or renamed it.
constexpr std::uint16_t group_line_type = 1'100;

// From feature level 8 on, the proposer recognises a line (`line_flags_of`).
// Earlier records have no flags, so their first bytes decide.

/// True for a line of the system account.
inline bool is_own_group_line(const command::append_message& x) {
  return x.from_uid == well_known::system_uid
         && ((x.details.flags & command::detail_flags::system_line) != 0
             || x.payload.starts_with(R"({"type":1100,)"));
}

/// True for a *status line*, which the back end sends to any chat.
inline bool is_status_line(const command::append_message& x) {
  return x.is_from_back_end()
         && ((x.details.flags & command::detail_flags::status_line) != 0
             || x.payload.starts_with(R"({"type":1100,"action":"status",)"));
}

/// True for a line that can name members, which watchers must not see.
inline bool is_member_line(const command::append_message& x) {
  return is_own_group_line(x) && !is_status_line(x);
}

/// True for a line that makes no chat unread, if the feature level of its chat
/// allows that. Replicas decide by the functions of this file, so they must
/// never change.
inline bool is_quiet_line(const command::append_message& x) {
  return (x.flags & command::append_flags::red_dot) == 0 && x.expire == 0
         && (is_own_group_line(x) || is_status_line(x));
}

} // namespace jindou
