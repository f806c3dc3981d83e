#include "apps/node/wiring/replica_port.hpp"

#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <map>

namespace jindou::app {

replica_port::replica_port(caf::actor_system& system, const slot_map_ptr& slots,
                           applier_actor applier)
    : node_port(slots), applier_(std::move(applier)), proposer_(system, slots) {
  // nop
}

void replica_port::ask_applier(look_up_ptr query) {
  caf::anon_send(applier_, std::move(query));
}

void replica_port::propose(propose_ptr records,
                           reply_ptr<actors::applied_list> answer) {
  proposer_.propose(std::move(records), std::move(answer));
}

} // namespace jindou::app
