#pragma once

#include "actors/http/webhooks/client/connection_pool.hpp"
#include "actors/http/webhooks/client/destinations.hpp"
#include "actors/http/webhooks/event_loop.hpp"
#include "actors/net/tls_context.hpp"

namespace jindou::actors::webhooks {

/// Creates a connection to `to`, through the proxy in `all` if one is
/// configured. Use the connection only on the thread of `loop`. HTTPS requires
/// the TLS context `tls_context`.
std::shared_ptr<connection> make_connection(const event_loop& loop,
                                            const destinations& all,
                                            const url& to,
                                            tls_context_ptr tls_context);

} // namespace jindou::actors::webhooks
