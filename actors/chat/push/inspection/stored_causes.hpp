#pragma once

#include "actors/inspection/shell_call.hpp"

#include <optional>
#include <string>
#include <string_view>

/// Finds in the store why a message causes no push and no reminder.
namespace jindou::actors::inspection {

/// A stored message and one user, as `why` has found them.
struct asked_message {
  channel_key channel;
  std::string uid;
  message_seq seq = 0;
};

/// Returns nothing if `answer`, the response of `why`, has no stored message.
std::optional<asked_message> asked_message_of(const request& asked,
                                              const table& answer);

/// Returns why a feed never considers the message for the user, or "".
waiting<std::string_view> cause_in_message(shell_call& call, asked_message x);

/// Returns what in the store explains now that no event exists, or "". With
/// `with_posts`, each message of a large read-only group reaches its members.
waiting<std::string_view> cause_in_store(shell_call& call, asked_message x,
                                         bool with_posts);

/// Adds to the response of `why` whether the user is an alerted observer, and
/// which announcement has covered the message.
waiting<table> with_announcement(shell_call& call, table res);

} // namespace jindou::actors::inspection
