#pragma once

#include "actors/http/api/client/client_calls.hpp"
#include "actors/http/api/edits/edit_requests.hpp"
#include "messages/basics/ids.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// A client's request as the handler of the manager API gets it.
struct checked_body {
  std::string body;
  /// The stored id of the channel that the user must be allowed to read.
  std::optional<channel_key> channel;
};

/// Checks the fields of `body` against `call`, and adds those that the node
/// sets for the user `uid`. An empty body counts as `{}`. Pure.
/// Errors: status 400, or 403 for a channel id that no client may name.
result<checked_body, edit_error> check_client_body(const client_call& call,
                                                   std::string_view uid,
                                                   std::string_view body);

} // namespace jindou::actors::http
