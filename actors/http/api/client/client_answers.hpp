#pragma once

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/server/http_service.hpp"

/// The responses of the client API. Pure.
namespace jindou::actors::http {

/// Returns the response for an error, with the headers that its status needs.
http_answer client_error(const edit_error& x);

/// Returns the error with status 429.
edit_error too_many_calls();

/// Converts the response of a handler of the manager API. Each error gets a
/// code and the status of /message/update, and loses details about the node.
/// Each message id becomes a string, because JavaScript would round it.
http_answer for_client(http_answer x);

} // namespace jindou::actors::http
