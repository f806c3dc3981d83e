#pragma once

#include "actors/net/tls_context.hpp"
#include "configs/config_error.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Reads the three files of `[cluster]`; null if none is named.
result<actors::tls_context_ptr, configs::config_error>
load_peer_tls(const option_values& x);

/// Returns why a node with the same CA would refuse this one; or "", as for
/// null.
std::string doubt_of_certificate(SSL_CTX* context);

} // namespace jindou::app
