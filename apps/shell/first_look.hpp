#pragma once

#include "apps/shell/address.hpp"

#include <string>

namespace jindou::shell {

/// Probes an address before CAF connects to it, because CAF's errors do not say
/// what is there. Returns an empty string if a node may be listening there.
/// Otherwise returns an error message with the likely causes. With TLS, it
/// tests only the TCP connection. Each step waits for about `silence_max`.
std::string first_look(const address& at, bool tls);

} // namespace jindou::shell
