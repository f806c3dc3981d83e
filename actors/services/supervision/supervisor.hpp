#pragma once

#include "messages/actors.hpp"

#include <caf/fwd.hpp>

namespace jindou::actors {

/// Spawns the actor that restarts failed services. A service that keeps failing
/// gets longer pauses, but the supervisor never gives up.
supervisor_actor spawn_supervisor(caf::actor_system& system);

} // namespace jindou::actors
