#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>
#include <string_view>

namespace jindou::actors::http {

/// What the check of a token has found out, for the user history.
struct login_facts {
  /// The user, if the token is right.
  std::string uid;
  /// Why the token was rejected.
  std::string_view failure;
  /// True if the store has the user that the request names.
  bool names_stored_user = false;
};

/// Returns the user whose token the request has. Like a CONNECT, it compares
/// the token with the stored one first, and verifies it as a JWT otherwise.
/// Errors: status 401, 403 for a banned user, 429 or 503.
waiting<result<user_caller, api_error>>
authenticate_client(node_call& call, http_context x, login_facts& found);

/// The same for the stored token of the device flags 0 to 2, below /demo/.
waiting<result<user_caller, api_error>>
authenticate_any_device(node_call& call, http_context x, std::string uid,
                        std::string token);

/// Returns the limit on the calls of one user.
rate call_rate_of(const http_options& options, std::string_view uid);

} // namespace jindou::actors::http
