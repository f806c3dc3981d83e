#pragma once

#include "actors/chat/history/api/send_requests.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Rejects a text message of the back end whose member `poll` is invalid. With
/// `node.v2-rules`, that member can be the back end's own.
result<void, api_error> check_poll(const http_call& call,
                                   const send_request& request);

} // namespace jindou::actors::http
