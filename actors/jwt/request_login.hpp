#pragma once

#include "actors/jwt/login_check.hpp"
#include "actors/jwt/verifier.hpp"
#include "actors/node_api/node_call.hpp"

namespace jindou::actors::jwt {

/// Runs a `login_check` for the JWT of one HTTP request.
/// Shape: the texts of `given` live until the end.
waiting<verdict> authenticate(node_call& call, verifier& by, credentials given);

} // namespace jindou::actors::jwt
