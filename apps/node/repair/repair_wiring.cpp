// Connects the repair of corrupt messages to the store and the other members.

#include "actors/services/supervision/service_host.hpp"
#include "apps/node/repair/repairer.hpp"
#include "apps/node/sudden_end.hpp"
#include "apps/node/wiring/node_core.hpp"

namespace jindou::app {

void node_core::add_message_repair(actors::service_host& to) {
  if (!peers_)
    return;
  const repairer_options options{config_->node.data_dir + "/store.db",
                                 replicas_->damaged_messages(),
                                 stats_,
                                 peers_->sender(),
                                 replicas_->writer(),
                                 store_failed};
  peers_->subscribe(
    peer::service::repair,
    repair_receiver(
      to.add<repairer>(actors::service_id::message_repair, options),
      options.links));
}

} // namespace jindou::app
