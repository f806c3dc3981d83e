#pragma once

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Returns the user whose token the request has. Like a CONNECT, it compares
/// the token with the stored one first, and verifies it as a JWT otherwise.
/// Errors: status 401, 403 for a banned user, 429 or 503.
waiting<result<client_caller, edit_error>> authenticate_client(http_call& call);

} // namespace jindou::actors::http
