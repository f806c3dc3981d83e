#pragma once

#include "messages/limits.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <cstdint>

/// The limits of a message that is imported from another server. The node and
/// the importer both check them.
namespace jindou {

/// The longest sender uid, client message number or topic. A log record stores
/// their lengths in 16 bits.
constexpr std::size_t imported_text_bytes_max = UINT16_MAX;

/// The limit for the payload, these three texts and the channel id together.
/// The other fields of the record take 96 bytes.
constexpr std::size_t imported_message_bytes_max
  = limits::command_bytes_max - 128;

/// Lets the imported message `x` join the thread of the parent that it claims.
/// It never counts as a press, because an imported payload is no card.
inline void link_imported_reply(command::append_message& x,
                                const command::reply_link& claim) {
  if (claim.parent_seq == 0
      || (x.flags & command::append_flags::sync_once) != 0)
    return;
  x.flags |= command::append_flags::has_reply;
  x.reply = {claim.parent_seq, claim.parent_id};
}

} // namespace jindou
