#pragma once

#include "messages/scheduling/job.hpp"
#include "messages/scheduling/local_queue.hpp"

#include <caf/fwd.hpp>

#include <cstdint>

namespace jindou::scheduling {

/// Makes the actor systems of this configuration use the scheduler of this
/// folder. It reads `scheduler.max-threads` and `scheduler.max-throughput`.
void use_scheduler(caf::actor_system_config& config);

// The following functions also accept a system with another scheduler, such as
// the deterministic one of tests.

/// Declares that `actor` is the only one of this kind, which is not `ordinary`.
/// From then on a service thread is always available for it.
void declare_service(const caf::strong_actor_ptr& actor, job_kind kind);

/// Returns the options for the local queue of a thread that serves clients.
/// With another scheduler, that queue stays empty.
local_queue_options client_io_options(caf::actor_system& system);

/// Returns how often the watchdog has moved work away from a slow handler.
std::uint64_t rescues_of(caf::actor_system& system);

} // namespace jindou::scheduling
