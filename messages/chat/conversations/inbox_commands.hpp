#pragma once

#include "messages/basics/ids.hpp"

#include <optional>
#include <string>

/// The commands with which users sort their chats and messages.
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

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).number(x.message_id);
    f.name(x.uid).flag(x.pinned).number(x.hidden_to);
  }

  bool operator==(const pin_put&) const = default;
};

/// Archives a chat or marks it as unread, or ends that. A mark without a value
/// stays as the user sees it now, also if the next command changes `mute`.
/// Errors: `not_found` if it sets a mark, and the user does not have the chat.
struct inbox_marks_put {
  std::string uid;
  channel_key channel;
  /// The channel's last message, which another Raft group stores.
  message_seq last_seq = 0;
  std::optional<bool> archived = {};
  std::optional<bool> unread = {};
  /// So many messages at the end came after the user has archived the chat.
  message_seq unseen = 0;

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).number(x.last_seq);
    f.maybe(x.archived).maybe(x.unread).number(x.unseen);
  }

  bool operator==(const inbox_marks_put&) const = default;
};

} // namespace jindou::command
