#pragma once

#include "actors/services/supervision/blocking_job.hpp"
#include "messages/scheduling/scheduler.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>

#include <utility>

namespace jindou::app {

/// Spawns an actor in its own thread if `allows_threads` is true, and on the
/// normal scheduler otherwise.
template <class Fun, class... Args>
auto spawn_detached(caf::actor_system& system, Fun fun, Args&&... args) {
  if (!actors::allows_threads(system))
    return system.spawn<caf::hidden>(fun, std::forward<Args>(args)...);
  return system.spawn<caf::detached + caf::hidden>(fun,
                                                   std::forward<Args>(args)...);
}

/// Spawns the Raft host, the applier or the log writer. These never wait behind
/// users and channels, but they have no thread of their own.
template <class Fun, class Options>
auto spawn_service(caf::actor_system& system, scheduling::job_kind kind,
                   Fun fun, Options options) {
  auto res = system.spawn<caf::hidden>(fun, std::move(options));
  scheduling::declare_service(caf::actor_cast<caf::strong_actor_ptr>(res),
                              kind);
  return res;
}

} // namespace jindou::app
