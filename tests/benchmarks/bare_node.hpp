#pragma once

#include "actors/pools/user/user_options.hpp"
#include "configs/src/node_config.hpp"
#include "messages/raft/cluster.hpp"

#include <caf/actor_system.hpp>

#include <memory>
#include <string>

namespace jindou::bench {

/// What a node's actor system is told by default.
configs::node_config make_bare_config();

/// What a whole node in this process is told: a store in `data_dir`, free ports
/// on loopback, neither tokens nor encryption.
configs::options whole_node_options(const std::string& data_dir);

/// Makes a map on which one actor stands for all groups. It knows nobody and
/// answers at once what a log-in asks.
slot_map_ptr make_bare_slots(caf::actor_system& system);

/// Returns the services of a user pool on `slots`, but for `submit`, `forget`
/// and `quarantine`. The chains are not built yet.
std::shared_ptr<actors::user_services>
make_bare_user_services(slot_map_ptr slots, const option_values& config);

/// Ends the actor of `make_bare_slots`.
void end_bare_slots(const slot_map& slots);

} // namespace jindou::bench
