#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <optional>
#include <string>

/// The command with which users sort their chats.
namespace jindou::command {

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

  static constexpr traits declared{
    .code = op{64},
    .level = 6,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).number(x.last_seq);
    f.maybe(x.archived).maybe(x.unread).number(x.unseen);
  }

  bool operator==(const inbox_marks_put&) const = default;
};

} // namespace jindou::command
