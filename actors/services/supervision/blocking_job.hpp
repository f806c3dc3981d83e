#pragma once

#include <caf/fwd.hpp>

#include <functional>

namespace jindou::actors {

/// True if actors may have their own threads. False in a simulation, where the
/// test scheduler must control every scheduler run.
bool allows_threads(caf::actor_system& system);

/// Spawns a detached actor that runs `job`, destroys it, calls `then` and ends.
/// Neither function may throw.
void spawn_blocking_job(caf::actor_system& system, std::function<void()> job,
                        std::function<void()> then);

} // namespace jindou::actors
