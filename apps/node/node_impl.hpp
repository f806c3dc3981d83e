#pragma once

// The inside of `node`: shared by its sources, included by nobody else.

#include "actors/channel/channel_directory.hpp"
#include "actors/channel/news_router.hpp"
#include "actors/gateway/gateway.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_port.hpp"
#include "actors/inspection/shell_relay.hpp"
#include "actors/inspection/watch.hpp"
#include "actors/push/pusher_pool.hpp"
#include "actors/session/session_table.hpp"
#include "actors/system_accounts.hpp"
#include "actors/user/user_directory.hpp"
#include "apps/node/back_end.hpp"
#include "apps/node/banner.hpp"
#include "apps/node/certificate_ends.hpp"
#include "apps/node/cluster_member.hpp"
#include "apps/node/local_replicas.hpp"
#include "apps/node/member_presence.hpp"
#include "apps/node/node.hpp"
#include "apps/node/proposer.hpp"
#include "apps/node/scheduler_probe.hpp"
#include "apps/node/secret_file.hpp"
#include "apps/node/store_upkeep.hpp"
#include "apps/node/sweeper.hpp"
#include "apps/node/token_wiring.hpp"
#include "cluster/link/hub_port.hpp"
#include "configs/address.hpp"
#include "configs/node_config.hpp"
#include "configs/version.hpp"
#include "messages/hash.hpp"
#include "messages/peer_address.hpp"
#include "messages/type_ids.hpp"

#include <caf/scoped_actor.hpp>
#include <spdlog/spdlog.h>

#include <atomic>
#include <chrono>

namespace jindou::app {

/// Everything alive, in the order of its start.
class node::impl {
public:
  explicit impl(const configs::options& chosen)
      : config_(chosen), caf_config_(chosen) {
    caf_config_.add_message_types<caf::id_block::jindou_messages>();
  }

  ~impl() {
    stop();
  }

  result<void, start_error> build();
  void stop();
  void announce() const;
  void reload(const configs::options& fresh);
  void deliver(const user_delivery_ptr& d);
  void deliver(const channel_delivery_ptr& d);
  bool lives();
  std::string not_ready() const;

private:
  result<void, start_error> open_store();
  void share_presence();
  result<void, start_error> open_back_end();
  void build_pools();
  actors::user_services user_services_of();
  actors::channel_services channel_services_of();
  result<void, start_error> open_links();
  result<void, start_error> open_listeners();
  actors::gateway_options gateway_options_of();
  void open_shell_port();
  void answer_members(const actors::inspection::dispatcher& commands,
                      const std::string& secret);
  result<actors::inspection::secrets, start_error> shell_secrets() const;
  actors::inspection::node_parts node_parts_of();
  std::string find_demo();
  actors::http::node_functions node_functions_of();
  actors::http::http_options http_options_of();
  actors::http::route_addresses addresses() const;
  void add_gauges();
  void add_known_gauges();
  void add_pool_gauges();
  void look_at_open_files();
  void stop_serving(std::chrono::steady_clock::time_point deadline);
  void wait_until_quiet(std::chrono::steady_clock::time_point deadline) const;

  shared_options config_;
  configs::node_config caf_config_;
  std::chrono::steady_clock::time_point started_
    = std::chrono::steady_clock::now();
  std::uint64_t open_files_ = 0;
  bool demo_there_ = false;
  std::string token_;
  std::string token_file_;
  std::shared_ptr<actors::named_tokens> tokens_;
  metrics_ptr stats_ = std::make_shared<metrics>();
  actors::inspection::traces_ptr traces_
    = std::make_shared<actors::inspection::traces>(
      config_->inspection.trace_bytes_max);
  std::shared_ptr<actors::inspection::watch> watch_; // once there is a store
  /// Null on a node alone.
  std::shared_ptr<cluster::link::hub_port> peers_
    = peer::member_ids(config_->cluster.members).empty()
        ? nullptr
        : std::make_shared<cluster::link::hub_port>();
  std::shared_ptr<actors::news_router> news_
    = std::make_shared<actors::news_router>();
  std::unique_ptr<caf::actor_system> system_;
  std::unique_ptr<local_replicas> replicas_;
  std::shared_ptr<store_upkeep> upkeep_;
  certificate_ends certificates_{config_};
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
  std::shared_ptr<http_proposer> proposer_;
  back_end back_end_;
  std::unique_ptr<scheduler_probe> probe_;
  /// Both null on a node alone.
  std::unique_ptr<cluster_member> member_;
  std::shared_ptr<actors::inspection::shell_relay> shell_relay_;
  std::unique_ptr<actors::http::http_listener> http_;
  std::unique_ptr<actors::gateway> gateway_;
  std::unique_ptr<actors::inspection::shell_port> shells_;
  std::atomic<bool> stopping_{false};
  bool stopped_ = false;
};

/// Wall clock, milliseconds since 1970.
std::int64_t wall_clock_ms();

inline std::chrono::milliseconds ms(configs::duration d) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(d);
}

} // namespace jindou::app
