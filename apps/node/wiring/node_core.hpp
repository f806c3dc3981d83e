#pragma once

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/inspection/sweeper/sweeper.hpp"
#include "actors/pools/channel/change_router.hpp"
#include "actors/pools/channel/channel_directory.hpp"
#include "actors/pools/pusher/pusher_pool.hpp"
#include "actors/pools/user/user_directory.hpp"
#include "actors/sessions/session_table.hpp"
#include "apps/node/cluster/member_presence.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "cluster/link/transport_port.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/memory_gate.hpp"
#include "messages/peers/peer_address.hpp"
#include "storage/backup/log/entry_queue.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::actors {
class admin_actions;
class service_host;
struct file_store_access;
} // namespace jindou::actors

namespace jindou::app {

/// Creates the actors of a node and connects them to each other. It opens no
/// sockets, so `jindou-node` and the simulated cluster share this code. A
/// derived class first opens `replicas_` and then calls `build_pools`.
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
  /// Starts sharing online status with the other members of a cluster. It
  /// replaces `online_`, so call it before any code copies `online_`.
  void share_presence(caf::actor_system& system);
  void build_pools(caf::actor_system& system);

  /// Does nothing on a single node.
  void add_message_repair(actors::service_host& to);

  /// These add the services that delete data. They need `replicas_`.
  result<void, start_error>
  add_retention(actors::service_host& to,
                std::shared_ptr<storage::backup_log::entry_queue> backup_entries
                = nullptr);
  result<void, start_error>
  add_erasure(actors::service_host& to,
              std::shared_ptr<actors::admin_actions> actions);
  void add_file_sweeper(actors::service_host& to,
                        actors::file_store_access files,
                        std::function<bool()> node_stops);

  /// Returns a function that reads the cluster time. Units: ms since 1970.
  std::function<std::int64_t()> cluster_clock() const;

  shared_options config_;
  std::string token_;
  metrics_ptr stats_ = std::make_shared<metrics>();
  /// Has no limit in a simulation, whose nodes share one process.
  memory_gate_ptr memory_ = std::make_shared<memory_gate>();
  actors::traces_ptr traces_
    = std::make_shared<actors::traces>(config_->inspection.trace_bytes_max);
  actors::user_history_ptr user_events_
    = std::make_shared<actors::user_history>(
      config_->inspection.user_history_bytes_max,
      config_->auth.visitors_on ? config_->auth.visitors_suffix : "");
  // Raises the alerts that warn the operator of problems. Null until the store
  // is open.
  std::shared_ptr<actors::inspection::watch> watch_;
  /// Access to the peer transport. Null on a single node.
  std::shared_ptr<cluster::link::transport_port> peers_
    = peer::configured_ids(*config_).empty()
        ? nullptr
        : std::make_shared<cluster::link::transport_port>();
  std::shared_ptr<actors::change_router> change_router_
    = std::make_shared<actors::change_router>(traces_);
  std::unique_ptr<local_replicas> replicas_;
  std::shared_ptr<id_generator> ids_;
  std::shared_ptr<actors::session_table> sessions_
    = std::make_shared<actors::session_table>();
  /// Looks up which users are online. In a cluster, `share_presence` extends it
  /// to the other nodes before the pools are built.
  actors::online_users online_{sessions_};
  /// Shares online status with the other members. Null on a single node.
  std::unique_ptr<member_presence> presence_;
  std::shared_ptr<actors::light_senders> senders_
    = std::make_shared<actors::light_senders>();
  /// The channel actors share ownership of the pusher pool, because they can
  /// still be running when the node releases it.
  std::shared_ptr<actors::pusher_pool> pushers_;
  std::shared_ptr<actors::system_accounts> accounts_
    = std::make_shared<actors::system_accounts>();
  actors::channel_services_ptr channel_services_;
  actors::user_services_ptr user_services_;
  std::shared_ptr<actors::channel_directory> channels_;
  std::shared_ptr<actors::user_directory> users_;
  sweeper_actor sweeper_;
  std::shared_ptr<file_status> file_status_ = std::make_shared<file_status>();

private:
  /// Lets the derived class add to `x` the services that call external systems,
  /// such as webhooks.
  virtual void complete(actors::user_services& x) = 0;
  virtual void complete(actors::channel_services& x) = 0;

  actors::user_services user_services_of();
  actors::channel_services channel_services_of();
};

/// Returns the wall-clock time in milliseconds since 1970.
std::int64_t wall_clock_ms();

} // namespace jindou::app
