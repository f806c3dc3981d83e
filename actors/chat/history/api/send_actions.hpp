#pragma once

#include "actors/chat/history/api/send_requests.hpp"
#include "actors/http/api/steps.hpp"

namespace jindou::actors::http {

/// POST /message/send.
json_response send_message(http_call& call, send_request request);

/// POST /message/sendbatch.
json_response send_to_each(http_call& call, send_request request);

} // namespace jindou::actors::http
