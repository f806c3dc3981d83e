#pragma once

#include "actors/services/supervision/blocking_job.hpp"
#include "messages/scheduling/scheduler.hpp"
#include "messages/scheduling/thread_names.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>

#include <type_traits>
#include <utility>

namespace jindou::app {

/// Spawns an actor in its own thread, which gets the name `thread`. If
/// `allows_threads` is false, the actor runs on the normal scheduler.
template <class Behavior, class Self, class... Args>
auto spawn_detached(caf::actor_system& system, const char* thread,
                    Behavior (*fun)(Self, Args...),
                    std::type_identity_t<Args>... args) {
  if (!actors::allows_threads(system))
    return system.spawn<caf::hidden>(fun, std::move(args)...);
  auto named = [thread, fun](Self self, Args... xs) {
    scheduling::name_this_thread(thread);
    return fun(self, std::move(xs)...);
  };
  return system.spawn<caf::detached + caf::hidden>(named, std::move(args)...);
}

/// Spawns the Raft host, an applier or the log writer. These never wait behind
/// users and channels, but they have no thread of their own.
template <class Fun, class Options>
auto spawn_service(caf::actor_system& system, scheduling::job_kind kind,
                   Fun fun, Options options, std::size_t number = 0) {
  auto res = system.spawn<caf::hidden>(fun, std::move(options));
  scheduling::declare_service(caf::actor_cast<caf::strong_actor_ptr>(res), kind,
                              number);
  return res;
}

} // namespace jindou::app
