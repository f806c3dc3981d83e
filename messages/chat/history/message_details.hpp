#pragma once

#include "messages/chat/threads/reply_claim.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>

/// Finds the `message_details` of a message. The node that proposes it does
/// this, so these rules can change without a feature level. Pure.
namespace jindou {

/// Returns the `detail_flags` that say whether `x` is a line.
std::uint16_t line_flags_of(const command::append_message& x);

/// Returns what the press `x` says of the card that its sender saw.
/// Shape: `claim` is that of its payload, and has a `choice`.
command::message_details details_of_press(const command::append_message& x,
                                          const reply_claim& claim,
                                          bool since_join);

} // namespace jindou
