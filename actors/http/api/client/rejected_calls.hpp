#pragma once

#include "actors/http/api/client/client_login.hpp"
#include "actors/http/api/route.hpp"

namespace jindou::actors::http {

/// Adds a rejected call to the history of its user. `row` is null for a path
/// that the client API does not have.
void record_rejected_call(http_context call, const route* row,
                          const login_facts& login, const api_error& why);

} // namespace jindou::actors::http
