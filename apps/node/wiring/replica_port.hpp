#pragma once

#include "actors/node_api/node_port.hpp"
#include "messages/actors.hpp"

#include <caf/actor_system.hpp>

namespace jindou::app {

/// A proposal on behalf of the node API.
struct proposal_order {
  propose_ptr records;
  reply_ptr<actors::applied_list> answer;
};

/// Connects the node API to the applier and the Raft host. Destroy it before
/// the actor system.
class replica_port : public actors::node_port {
public:
  replica_port(caf::actor_system& system, const slot_map_ptr& slots,
               applier_actor applier);
  replica_port(const replica_port&) = delete;
  ~replica_port() override;

  void ask_applier(look_up_ptr query) override;
  void propose(propose_ptr records,
               reply_ptr<actors::applied_list> answer) override;

private:
  applier_actor applier_;
  http_proposer_actor proposer_;
};

} // namespace jindou::app
