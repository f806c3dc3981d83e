#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>
#include <string_view>

/// What the commands `reactions`, `receipts` and `presence` have in common.
namespace jindou::actors::inspection {

/// A chat, and the user who asks about it.
struct chat_question {
  channel_key channel;
  /// It is empty if the command names no user.
  std::string uid;
  /// The value of `--seq`, or 0.
  message_seq seq = 0;
  /// False if the user may not read the chat.
  bool may_read = true;
  /// The user does not see the messages up to this one.
  message_seq hidden_to = 0;
};

using chat_task = waiting<table> (*)(shell_call&, const chat_question&);

/// Returns a command with the arguments `ID/TYPE [UID]`.
shell_command chat_command(const node_parts& of, std::string_view name,
                           chat_task task);

/// Returns a table with the facts `channel`, `uid` and `obstacle`. An
/// *obstacle* keeps the user from the feature in the whole chat. It is
/// `not_member`, or else the argument, which may be empty.
table table_of_chat(const chat_question& x, std::string_view obstacle);

} // namespace jindou::actors::inspection
