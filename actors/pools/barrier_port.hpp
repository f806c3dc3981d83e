#pragma once

#include "messages/raft/cluster.hpp"

#include <caf/fwd.hpp>

namespace jindou::actors {

/// Starts an actor for each applier in `slots` that prevents stale reads in a
/// cluster. It receives all read requests for that applier and forwards them. A
/// request for the data of a user, a channel or a person needs the read lease
/// of its Raft group. Without the lease, the request first waits until this
/// node has applied all committed entries (a read barrier). If the barrier
/// fails, the request fails with the same error. Other requests are forwarded
/// at once, because their callers have already waited for a barrier. The actor
/// ends when the last copy of `slots` is destroyed. On a single node, this
/// function does nothing.
void add_barrier_port(caf::actor_system& system, slot_map& slots);

} // namespace jindou::actors
