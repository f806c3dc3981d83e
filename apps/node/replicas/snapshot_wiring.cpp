#include "apps/node/replicas/snapshot_wiring.hpp"

#include "apps/node/spawn_detached.hpp"
#include "messages/basics/try.hpp"
#include "storage/snapshots/snapshot_actors.hpp"

#include <memory>
#include <utility>

namespace jindou::app {

storage::result<snapshot_reader_actor>
spawn_snapshot_reader(caf::actor_system& system,
                      const storage::store_options& store) {
  TRY(sender, storage::snapshot_sender::open(
                {store.dir + "/store.db", store.vfs, store.dir}));
  std::shared_ptr<storage::snapshot_sender> shared = std::move(sender);
  return spawn_detached(system, "snapshot-reader", storage::snapshot_reader,
                        std::move(shared));
}

} // namespace jindou::app
