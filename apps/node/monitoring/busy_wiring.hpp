#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "actors/services/supervision/service_host.hpp"

#include <memory>
#include <vector>

namespace jindou::app {

/// Gives each I/O thread, the Raft host, the applier, the log writer and each
/// service its busy share in `to`, and its metrics. Returns the times for the
/// `io_threads` threads of the gateway.
std::vector<scheduling::busy_time_ptr>
add_busy_shares(const std::shared_ptr<actors::inspection::watch>& to,
                metrics& stats, caf::actor_system& system,
                const actors::service_host& services, std::size_t io_threads);

} // namespace jindou::app
