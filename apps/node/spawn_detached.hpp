#pragma once

#include <caf/actor_system.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <utility>

namespace jindou::app {

/// False where the scheduler is to decide every turn, as in a simulation.
inline bool allows_threads(caf::actor_system& system) {
  return system.scheduler().detaches_utility_actors();
}

/// Gives an actor a thread of its own, if that is allowed.
template <class Fun, class... Args>
auto spawn_detached(caf::actor_system& system, Fun fun, Args&&... args) {
  if (!allows_threads(system))
    return system.spawn<caf::hidden>(fun, std::forward<Args>(args)...);
  return system.spawn<caf::detached + caf::hidden>(fun,
                                                   std::forward<Args>(args)...);
}

} // namespace jindou::app
