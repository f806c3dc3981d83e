#pragma once

#include "actors/http/api/conversations/conversation_list.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// The action of /conversation/sync without a cursor.
waiting<result<std::string>>
sync_conversations(http_call& call, conversation_sync_request request);

} // namespace jindou::actors::http
