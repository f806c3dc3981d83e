#pragma once

#include "actors/chat/history/api/send_requests.hpp"
#include "actors/http/api/steps.hpp"

namespace jindou::actors::http {

/// POST /message/send with the response of WuKongIM v3. A rejected message gets
/// status 200 and the reason code of a SENDACK.
json_response send_with_reason(http_call& call, send_request request);

} // namespace jindou::actors::http
