#pragma once

#include "messages/basics/notes_id.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>

namespace jindou::command::channel_flags {

/// The erasure of a user has deleted conversations that only the first message
/// of this channel creates. So later messages create them too. It needs feature
/// level 2.
constexpr std::uint32_t lost_conversations = 64;

/// The channel has an `erased_group_row`. This flag and the next one need
/// feature level 7.
constexpr std::uint32_t was_erased = 32'768;

/// The erasure of the group has not freed its id yet.
constexpr std::uint32_t erasing = 65'536;

constexpr bool is_erasing(std::uint32_t flags) {
  return (flags & erasing) != 0;
}

/// Returns the flags of a channel after a `channel_put` with the flags `put`.
/// An erasure puts `lost_conversations` alone, which changes no other flag. A
/// back end does not know that flag or those of user groups, so its settings
/// never clear them.
constexpr std::uint32_t after_put(std::uint32_t before, std::uint32_t put) {
  if (put == lost_conversations)
    return before | put;
  return put | exists
         | (before
            & (lost_conversations | was_erased | read_only | open | frozen
               | observed | alerts_observers | labelled | has_notes
               | final_messages));
}

} // namespace jindou::command::channel_flags
