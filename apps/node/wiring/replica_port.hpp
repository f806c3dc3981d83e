#pragma once

#include "actors/node_api/node_port.hpp"
#include "apps/node/replicas/applier_router.hpp"
#include "apps/node/wiring/retention/age_clock.hpp"
#include "messages/actors.hpp"

#include <caf/actor_system.hpp>

namespace jindou::app {

/// A proposal on behalf of the node API.
struct proposal_order {
  propose_ptr records;
  reply_ptr<actors::applied_list> answer;
};

/// Connects the node API to the appliers and the Raft host. Destroy it before
/// the actor system.
class replica_port : public actors::node_port {
public:
  replica_port(caf::actor_system& system, const slot_map_ptr& slots,
               applier_router appliers, std::shared_ptr<age_clock> clock);
  replica_port(const replica_port&) = delete;
  ~replica_port() override;

  void ask_applier(look_up_ptr query) override;
  void propose(propose_ptr records,
               reply_ptr<actors::applied_list> answer) override;

  std::int64_t cluster_ms() const override {
    return clock_->cluster_ms();
  }

  std::int64_t external_ms() const override {
    return clock_->external_ms();
  }

  std::int64_t expiry_ms() const override {
    return static_cast<std::int64_t>(clock_->now());
  }

private:
  std::shared_ptr<age_clock> clock_;
  applier_router appliers_;
  http_proposer_actor proposer_;
};

} // namespace jindou::app
