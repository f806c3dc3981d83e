#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <string>

/// The command of pinned messages.
namespace jindou::command {

/// Pins a message, or removes its pin. The result is marked as `duplicate` if
/// the pin was already as requested.
/// Errors: `not_found` if the message is not readable, `disbanded`, `frozen`
///         for a user, and `too_large` if the channel has too many pins.
struct pin_put {
  channel_key channel;
  message_seq seq = 0;
  jindou::message_id message_id = 0;
  /// Empty for the back end.
  std::string uid;
  bool pinned = true;
  /// The user cannot see the messages up to here, and so cannot unpin them. At
  /// the limit, the oldest of their pins is replaced.
  message_seq hidden_to = 0;

  static constexpr traits declared{
    .code = op{63},
    .level = 6,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).number(x.message_id);
    f.name(x.uid).flag(x.pinned).number(x.hidden_to);
  }

  bool operator==(const pin_put&) const = default;
};

} // namespace jindou::command
