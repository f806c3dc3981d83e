#pragma once

#include "messages/actors.hpp"
#include "storage/start/store_start.hpp"

#include <caf/actor_system.hpp>

namespace jindou::app {

/// Spawns the actor that reads snapshots of the store for other members.
/// Errors: those of opening the store.
storage::result<snapshot_reader_actor>
spawn_snapshot_reader(caf::actor_system& system,
                      const storage::store_options& store);

} // namespace jindou::app
