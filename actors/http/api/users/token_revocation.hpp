#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

/// Revokes the JWTs of a user that were issued in an earlier second. Both
/// functions do nothing if JWT login is off.
namespace jindou::actors::http {

/// Appends the revocation to commands for the group of the user.
void add_jwt_revocation(const http_call& call, const std::string& uid,
                        std::vector<command::any>& to);

/// Stores the revocation. It calls `node_call::note_change`.
waiting<result<void>> revoke_jwts(http_call& call, std::string uid);

} // namespace jindou::actors::http
