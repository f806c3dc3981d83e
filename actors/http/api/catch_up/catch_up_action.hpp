#pragma once

#include "actors/http/api/conversations/conversation_list.hpp"
#include "actors/http/api/steps.hpp"

namespace jindou::actors::http {

/// Answers a call of /conversation/sync that has a `cursor`.
json_response answer_catch_up(http_call& call,
                              conversation_sync_request request);

} // namespace jindou::actors::http
