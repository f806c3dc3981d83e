#pragma once

#include "actors/channel/change_router.hpp"
#include "actors/channel/channel_directory.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/push/pusher_pool.hpp"
#include "actors/session/session_table.hpp"
#include "actors/system_accounts.hpp"
#include "actors/user/user_directory.hpp"
#include "apps/node/cluster/member_presence.hpp"
#include "apps/node/pools/sweeper.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/peers/peer_address.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

/// The actors of a node and how they know each other, without any socket: the
/// same in the program and in a simulated cluster. Who derives from it opens
/// the replicas, then builds the rest.
class node_core {
public:
  explicit node_core(const option_values& chosen) : config_(chosen) {
    // nop
  }

  node_core(const node_core&) = delete;
  virtual ~node_core() = default;

  void deliver(const user_delivery_ptr& d);
  void deliver(const channel_delivery_ptr& d);

protected:
  /// For a member of a cluster, in front of all that copies `online_`.
  void share_presence(caf::actor_system& system);
  void build_pools(caf::actor_system& system);

  shared_options config_;
  std::string token_;
  metrics_ptr stats_ = std::make_shared<metrics>();
  actors::traces_ptr traces_
    = std::make_shared<actors::traces>(config_->inspection.trace_bytes_max);
  std::shared_ptr<actors::inspection::watch> watch_; // once there is a store
  /// Null on a node alone.
  std::shared_ptr<cluster::link::transport_port> peers_
    = peer::member_ids(config_->cluster.members).empty()
        ? nullptr
        : std::make_shared<cluster::link::transport_port>();
  std::shared_ptr<actors::change_router> news_
    = std::make_shared<actors::change_router>();
  std::unique_ptr<local_replicas> replicas_;
  std::shared_ptr<id_generator> ids_;
  std::shared_ptr<actors::session_table> sessions_
    = std::make_shared<actors::session_table>();
  /// Knows the other nodes before the pools are built.
  actors::online_users online_{sessions_};
  /// Null on a node alone.
  std::unique_ptr<member_presence> presence_;
  std::shared_ptr<actors::light_senders> senders_
    = std::make_shared<actors::light_senders>();
  /// Shared with channels, which may still run when this lets go.
  std::shared_ptr<actors::pusher_pool> pushers_;
  std::shared_ptr<actors::system_accounts> accounts_
    = std::make_shared<actors::system_accounts>();
  actors::channel_services_ptr channel_services_;
  actors::user_services_ptr user_services_;
  std::shared_ptr<actors::channel_directory> channels_;
  std::shared_ptr<actors::user_directory> users_;
  sweeper_actor sweeper_;

private:
  /// Add what leads out of the node.
  virtual void complete(actors::user_services& x) = 0;
  virtual void complete(actors::channel_services& x) = 0;

  actors::user_services user_services_of();
  actors::channel_services channel_services_of();
};

/// Names the groups from `first` to before `end`: one without a leader must be
/// waited for, too. Empty on a node alone.
std::function<void(bool in_force, reply_ptr<void>)>
barrier_on(const slot_map& slots, group_id first, std::size_t end);

/// Wall clock, milliseconds since 1970.
std::int64_t wall_clock_ms();

} // namespace jindou::app
