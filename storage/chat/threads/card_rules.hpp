#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// Stores the state of each card, and the verdict on each press. Below feature
/// level 8, a press has no verdict, and counts if the card has its button.
namespace jindou::storage {

/// Returns nothing if this node's copy of the record is corrupt.
std::optional<command::append_message> intact_message(byte_span rec);

/// Does nothing unless the channel's last message, `x`, is a card.
void add_card(state& in, channel& of, const command::append_message& x);

/// The version that an edit gives a message.
struct message_version {
  message_seq seq = 0;
  std::uint32_t version = 0;
  /// Units: ms since 1970.
  std::uint64_t time = 0;
};

/// Takes an edit, after which the message is `x`.
/// Shape: call it before the new revision is stored.
result<void> edit_card(state& in, channel& of, const message_version& edit,
                       const command::append_message& x);

/// Takes the channel's last message, `x`, which has a `choice`.
/// Shape: `parent` is the current record of the message that it answers.
result<void> add_press(state& in, channel& of, const command::append_message& x,
                       byte_span parent);

/// Returns what clients learn of the channel's last message, `x`.
result<judged_press> report_press(state& in, const channel& of,
                                  const command::append_message& x);

/// Returns nothing unless the message `press` is a quiet press. Otherwise
/// returns the sender of its card, which is empty for the system account and
/// for a card that is gone.
result<std::optional<std::string>>
sender_of_pressed_card(state& in, channel& of, message_seq press);

} // namespace jindou::storage
