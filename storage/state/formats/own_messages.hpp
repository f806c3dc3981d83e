#pragma once

#include "storage/state/state.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// What a user's own messages in a channel say about the user's reading.
struct own_messages {
  /// Consecutive messages.
  struct run {
    message_seq first = 0;
    message_seq last = 0;
  };

  /// The user's last message without `keeps_unread`, or 0. A user who has
  /// answered has read the messages before.
  message_seq answered_to = 0;
  /// The user's later messages, oldest first. They are not unread for the user.
  std::vector<run> kept = {};
  /// The user's `sender_digest`. It is 0 if the user has sent no message at
  /// all, and so no card.
  std::uint64_t sender = 0;
};

/// The result has only `sender` if the user has no message above `above`, and
/// is empty if nobody has. A reader passes its read position to save lookups.
/// Errors: those of the tables.
result<own_messages> own_messages_of(state& in, channel& of,
                                     std::string_view uid,
                                     message_seq above = 0);

/// Notes that the channel's next message is `x`, if that has `keeps_unread`.
/// Errors: those of the tables.
result<void> note_kept_unread(state& in, channel& of,
                              const command::append_message& x);

} // namespace jindou::storage
