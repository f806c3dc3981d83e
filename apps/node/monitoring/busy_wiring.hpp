#pragma once

#include "actors/inspection/alerts/watch.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/monitoring/loop_times.hpp"

#include <cstddef>
#include <memory>
#include <vector>

namespace jindou::app {

/// Returns the busy times of the Raft host, each applier and the log writer.
std::vector<actors::inspection::serial_part>
store_parts(caf::actor_system& system, std::size_t appliers);

/// Gives each socket loop, each part of `store` and each service its busy share
/// in `to`, and its metrics.
void add_busy_shares(const std::shared_ptr<actors::inspection::watch>& to,
                     metrics& stats,
                     const std::vector<actors::inspection::serial_part>& store,
                     const actors::service_host& services,
                     const loop_times& loops);

} // namespace jindou::app
