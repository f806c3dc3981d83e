#pragma once

#include "actors/http/webhooks/connection_pool.hpp"
#include "actors/http/webhooks/destinations.hpp"
#include "actors/http/webhooks/event_loop.hpp"
#include "actors/net/tls_context.hpp"

namespace jindou::actors::webhooks {

/// Makes a connection to `to`, through the proxy of `all` if there is one.
/// Shape: for the thread of `loop`; `trust` is needed for HTTPS.
std::shared_ptr<connection> make_connection(const event_loop& loop,
                                            const destinations& all,
                                            const url& to,
                                            tls_context_ptr trust);

} // namespace jindou::actors::webhooks
