#pragma once

#include "configs/src/table/configuration.hpp"

#include <string>

/// The listeners of the compatibility mode, and the address for `/route`.
namespace jindou::configs::wk {

/// Replaces a host name with its address. WuKongIM also listens on a name, such
/// as that of its container. A name that cannot be resolved stays, and the
/// validation reports it.
void resolve_listen_address(std::string& x);

/// Turns off a `wssAddr` without a certificate, with which v2 starts. Clients
/// then use TLS only through a proxy, which `external.wssAddr` names.
void drop_wss_without_certificate(configuration& to);

/// Gives `gateway.external-ip` the default of v2, if the listeners need one.
void choose_external_ip(configuration& to);

} // namespace jindou::configs::wk
