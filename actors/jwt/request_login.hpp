#pragma once

#include "actors/jwt/verifier.hpp"
#include "actors/node_api/node_call.hpp"

#include <string>

namespace jindou::actors::jwt {

/// Makes all checks of a login for the JWT of one HTTP request, and counts the
/// result. `ip` is the client's address without a port.
waiting<verdict> authenticate(node_call& call, verifier& by, std::string token,
                              std::string ip);

} // namespace jindou::actors::jwt
