#pragma once

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/http/api/http_call.hpp"

#include <span>
#include <string>

/// Renders a conversation with large messages on the side thread, so that other
/// requests need not wait.
namespace jindou::actors::http {

/// Owns the arguments of `conversation_json`.
struct large_conversation {
  std::string uid;
  conversation_view of;
  history found;
  recent_messages show;
  shown_streams streams;
};

/// True if the HTTP thread would need more than about 4 ms for these messages.
bool is_large_conversation(std::span<const stored_message> shown);

/// Returns the JSON of `x`. It has room for further members, so that adding
/// them does not copy it.
waiting<result<std::string>> large_conversation_json(http_call& call,
                                                     large_conversation x);

} // namespace jindou::actors::http
