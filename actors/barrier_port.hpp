#pragma once

#include "messages/raft/cluster.hpp"

#include <caf/fwd.hpp>

namespace jindou::actors {

/// Starts an actor that receives all read requests for the applier in `slots`
/// and forwards them. A request for the view of a user, a channel or a person
/// first waits for a read barrier if this node holds no read lease for its Raft
/// group. If the barrier fails, the request fails with the same error. Other
/// requests are forwarded at once, because their callers have already waited
/// for a barrier. The actor ends when the last copy of `slots` is destroyed. On
/// a single node, this function does nothing.
void add_barrier_port(caf::actor_system& system, slot_map& slots);

} // namespace jindou::actors
