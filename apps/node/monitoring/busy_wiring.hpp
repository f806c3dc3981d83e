#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/monitoring/loop_times.hpp"

#include <memory>

namespace jindou::app {

/// Gives each socket loop, the Raft host, each applier, the log writer and each
/// service its busy share in `to`, and its metrics.
void add_busy_shares(const std::shared_ptr<actors::inspection::watch>& to,
                     metrics& stats, caf::actor_system& system,
                     const actors::service_host& services,
                     const loop_times& loops);

} // namespace jindou::app
