#pragma once

#include "actors/chat/history/api/send_requests.hpp"
#include "actors/http/api/steps.hpp"

namespace jindou::actors::http {

/// Checks and submits the message of /message/send, and completes `request`. A
/// rejection by a rule or a failure of the channel is a verdict, and no error.
waiting<result<submit_outcome, api_error>>
submit_message(http_call& call, send_request& request);

/// Returns jindou's response for a message that was sent.
std::string sent_response(const send_request& request, message_id id);

/// POST /message/send.
json_response send_message(http_call& call, send_request request);

/// POST /message/sendbatch.
json_response send_to_each(http_call& call, send_request request);

} // namespace jindou::actors::http
