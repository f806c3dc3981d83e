#pragma once

#include "apps/node/start/secret_file.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Returns the file of the secret that the signer of the chat page asks for.
secret_file demo_secret_file(const option_values& x);

/// Returns that secret, or "" if `demo.signer-on` is false. It creates that
/// file if it is missing, and `jwt.secret-file` if `creates_jwt_secret`.
result<std::string, start_error> prepare_demo_secrets(const option_values& x);

} // namespace jindou::app
