#pragma once

#include "apps/shell/address.hpp"

#include <string>

namespace jindou::shell {

/// Probes an address before CAF connects to it, because CAF would wait forever
/// for a peer that sends nothing. Returns an empty string if a node may be
/// listening there. Otherwise returns an error message with the likely causes.
/// With TLS, it tests only the TCP connection. The probe takes at most 2.5 s,
/// unless the DNS server does not respond.
std::string first_look(const address& at, bool tls);

} // namespace jindou::shell
