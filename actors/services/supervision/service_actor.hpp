#pragma once

#include "actors/services/supervision/service.hpp"
#include "messages/actors.hpp"

#include <caf/fwd.hpp>

namespace jindou::actors {

struct service_options {
  service_status_ptr status;
  node_port* node = nullptr;
  service_factory make;
  supervisor_actor supervisor;
};

/// Spawns the actor of a service. It waits for the order to start.
///
/// The actor and its mailbox outlive a failure of the service. So handles stay
/// valid, and the events of the pause before a restart are not lost.
service_actor spawn_service_actor(caf::actor_system& system,
                                  service_options options);

} // namespace jindou::actors
