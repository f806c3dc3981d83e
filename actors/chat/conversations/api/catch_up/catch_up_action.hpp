#pragma once

#include "actors/chat/conversations/api/catch_up/chat_pages.hpp"
#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/http/api/steps.hpp"

namespace jindou::actors::http {

/// Answers a call of /conversation/sync that has a `cursor`.
json_response answer_catch_up(http_call& call,
                              conversation_sync_request request);

/// The action of /conversation/page. Its rows are those of a catch-up, and its
/// first page has a cursor from which the device follows all chats.
json_response answer_chat_page(http_call& call, chat_page_request request);

} // namespace jindou::actors::http
