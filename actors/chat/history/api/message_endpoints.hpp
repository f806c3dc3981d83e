#pragma once

#include "actors/chat/history/api/history_page.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>

namespace jindou::actors::http {

/// Returns the response of /channel/messagesync. For the manager, the caller
/// must still apply the read rule.
waiting<result<std::string>> sync_messages(http_call& call,
                                           sync_request request);

} // namespace jindou::actors::http
