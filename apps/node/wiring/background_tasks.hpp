#pragma once

#include "actors/services/supervision/service_host.hpp"
#include "apps/node/start/start_error.hpp"

#include <chrono>

namespace jindou::app {

/// Starts the services that need `part`, and waits until they are running.
result<void, start_error> start_services(const actors::service_host& all,
                                         actors::node_part part);

/// Stops the services that need `part`. `all` is null after a failed start.
///
/// It waits beyond `deadline` for a service that blocks, because the service
/// still uses the node. The process ends itself after `node.shutdown-time`.
void stop_services(const actors::service_host* all, actors::node_part part,
                   std::chrono::steady_clock::time_point deadline);

} // namespace jindou::app
