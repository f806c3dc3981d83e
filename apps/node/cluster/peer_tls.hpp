#pragma once

#include "actors/net/tls_context.hpp"
#include "configs/config_error.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Loads the certificate, key and CA files of the `[cluster]` options. Returns
/// null if no certificate file is configured.
result<actors::tls_context_ptr, configs::config_error>
load_peer_tls(const option_values& x);

/// Returns the reason why a member with the same CA would reject this node's
/// certificate. Returns "" if the certificate is valid or `context` is null.
std::string certificate_warning(SSL_CTX* context);

} // namespace jindou::app
