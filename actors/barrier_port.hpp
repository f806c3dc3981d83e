#pragma once

#include "messages/raft/cluster.hpp"

#include <caf/fwd.hpp>

namespace jindou::actors {

/// Puts an actor in front of the applier of all groups of `slots`. It lets a
/// question for the view of a user, a channel or a person wait for a barrier
/// while the group is not trusted, and answers it with the error of that. All
/// others pass: they are asked behind a barrier of their own. Ends with the
/// last copy of `slots`. A node alone gets none.
void add_barrier_port(caf::actor_system& system, slot_map& slots);

} // namespace jindou::actors
