#pragma once

#include "actors/chat/files/api/file_requests.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Adds a rejected upload or forward to the events of its user, for support.
void note_rejected_upload(const http_call& call, const upload_request& x,
                          const api_error& why);

} // namespace jindou::actors::http
