#pragma once

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/conversations/api/newest_conversations.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Finds the conversations that are asked for, the newest first.
waiting<result<std::vector<listed_conversation>>>
find_conversations(http_call& call, const conversation_sync_request& by);

/// The action of /conversation/sync without a cursor.
waiting<result<std::string>>
sync_conversations(http_call& call, conversation_sync_request request);

} // namespace jindou::actors::http
