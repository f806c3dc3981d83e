#pragma once

#include <caf/actor_system.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <utility>

namespace jindou::app {

/// True if actors may have their own threads. False in a simulation, where the
/// test scheduler must control every scheduler run.
inline bool allows_threads(caf::actor_system& system) {
  return system.scheduler().detaches_utility_actors();
}

/// Spawns an actor in its own thread if `allows_threads` is true, and on the
/// normal scheduler otherwise.
template <class Fun, class... Args>
auto spawn_detached(caf::actor_system& system, Fun fun, Args&&... args) {
  if (!allows_threads(system))
    return system.spawn<caf::hidden>(fun, std::forward<Args>(args)...);
  return system.spawn<caf::detached + caf::hidden>(fun,
                                                   std::forward<Args>(args)...);
}

} // namespace jindou::app
