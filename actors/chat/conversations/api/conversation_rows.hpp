#pragma once

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// One conversation of an answer, and what is shown of it.
struct shown_conversation {
  conversation_view of;
  message_seq last = 0;
  recent_messages show;
  /// In a catch-up, a JSON object with further members of the row.
  std::string changes = {};
};

/// Says what happens to a conversation in which no message is found.
enum class empty_rows : std::uint8_t {
  dropped,
  /// The back end has named the channels, so `allowed_for_reader` applies.
  kept,
  /// It is kept, but the call fails if the cause is a Raft group that is down.
  /// Only `conversation_page` uses this.
  kept_or_error,
};

/// Reads the messages of `all`, and returns the JSON array of their rows. It
/// lacks the chats that the user may not read after the last of these reads.
waiting<result<std::string>>
conversation_rows(http_call& call, std::string uid,
                  std::vector<shown_conversation> all, empty_rows empty);

struct rendered_rows {
  std::string json;
  /// It covers so many of the first conversations.
  std::size_t count = 0;
};

/// The same for a page of a catch-up, whose bytes are limited. It has at least
/// one of `all`, and each row has at least its newest message.
/// Errors: `errc::not_subscribed` if the user has lost one of them meanwhile.
waiting<result<rendered_rows>>
conversation_page(http_call& call, std::string uid,
                  std::vector<shown_conversation> all);

} // namespace jindou::actors::http
