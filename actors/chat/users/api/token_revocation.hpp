#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Appends a command for the group of the user, which revokes the user's JWTs
/// from an earlier second. A node without JWT login does that too, because
/// another member or its next start can have it.
void add_jwt_revocation(const http_call& call, const std::string& uid,
                        std::vector<command::any>& to);

} // namespace jindou::actors::http
