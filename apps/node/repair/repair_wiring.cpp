// Connects the repair of corrupt messages to the store and the other members.

#include "apps/node/node_impl.hpp"
#include "apps/node/repair/repairer.hpp"
#include "apps/node/sudden_end.hpp"

namespace jindou::app {

void node::impl::open_message_repair() {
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
      services_->add<repairer>(actors::service_id::message_repair, options),
      options.links));
}

} // namespace jindou::app
