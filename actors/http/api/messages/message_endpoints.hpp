#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/http/api/messages/history_page.hpp"

#include <string>

namespace jindou::actors::http {

/// The action of /channel/messagesync. It returns the JSON of the response.
waiting<result<std::string>> sync_messages(http_call& call,
                                           sync_request request);

} // namespace jindou::actors::http
