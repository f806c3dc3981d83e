#include "actors/services/supervision/blocking_job.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <pthread.h>
#include <utility>

namespace jindou::actors {

bool allows_threads(caf::actor_system& system) {
  return system.scheduler().detaches_utility_actors();
}

void spawn_blocking_job(caf::actor_system& system, std::function<void()> job,
                        std::function<void()> then) {
  const auto detached = allows_threads(system);
  // The argument avoids a null reference in CAF (UBSan).
  auto work = [first = std::move(job), last = std::move(then)](
                caf::event_based_actor*, bool has_thread) mutable {
    if (has_thread)
      pthread_setname_np(pthread_self(), "blocking-job");
    std::exchange(first, nullptr)();
    last();
  };
  if (detached)
    system.spawn<caf::detached + caf::hidden>(std::move(work), true);
  else
    system.spawn<caf::hidden>(std::move(work), false);
}

} // namespace jindou::actors
