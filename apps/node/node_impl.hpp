#pragma once

// The inside of `node`: shared by its sources, included by nobody else.

#include "actors/gateway/gateway.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/shell_port.hpp"
#include "actors/inspection/port/shell_relay.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/back_end/jwt_wiring.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/back_end/token_wiring.hpp"
#include "apps/node/back_end/webhook_wiring.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/backup/log/log_inlet.hpp"
#include "apps/node/cluster/cluster_member.hpp"
#include "apps/node/cluster/member_join.hpp"
#include "apps/node/monitoring/certificate_ends.hpp"
#include "apps/node/monitoring/loop_times.hpp"
#include "apps/node/monitoring/scheduler_probe.hpp"
#include "apps/node/node.hpp"
#include "apps/node/shutdown_progress.hpp"
#include "apps/node/start/banner/banner.hpp"
#include "apps/node/start/open_files.hpp"
#include "apps/node/start/secret_file.hpp"
#include "apps/node/start/words_file.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/notice_wiring.hpp"
#include "apps/node/wiring/whole_node_port.hpp"
#include "configs/src/node_config.hpp"
#include "configs/src/parsers/address.hpp"
#include "configs/src/resources.hpp"
#include "configs/src/version.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/type_ids.hpp"

#include <caf/scoped_actor.hpp>
#include <spdlog/spdlog.h>

#include <atomic>
#include <chrono>
#include <set>
#include <string>
#include <thread>

namespace jindou::app {

class backup_scheduler;
class backup_space;
class node_files;

/// The core with its actor system, and all that has a socket, in the order of
/// their start.
class node::impl final : public node_core {
public:
  explicit impl(const configs::options& chosen)
      : node_core(
          configs::fitted_to_memory(chosen, configs::memory_limit(chosen))),
        caf_config_(chosen),
        config_file_(chosen.config_file),
        given_(chosen.given) {
    caf_config_.add_message_types<caf::id_block::jindou_messages>();
  }

  ~impl() override {
    stop();
  }

  result<void, start_error> build(const std::function<void()>& before_serving);
  void stop();
  void announce(banner_printer print) const;
  std::string ports() const;
  request poll();
  void reload(const configs::options& given);
  bool lives();
  std::string not_ready() const;

  const std::shared_ptr<shutdown_progress> progress
    = std::make_shared<shutdown_progress>();

private:
  void complete(actors::user_services& x) override {
    x.tokens = tokens_;
    x.jwt = jwt_.verifier();
    x.move = move_;
    x.files_max = files_.clients;
    x.words = words_.shared();
    back_end_.attach(x);
    notices_.attach(x);
  }

  void complete(actors::channel_services& x) override {
    back_end_.attach(x);
    notices_.attach(x);
  }

  result<void, start_error> open_store();
  result<void, start_error> read_manager_token();
  result<void, start_error> open_back_end();
  result<void, start_error> open_jwt_login();
  result<void, start_error> open_pools();
  result<void, start_error> open_links();
  result<void, start_error> start_background_tasks();
  result<void, start_error> open_listeners();
  actors::gateway_options gateway_options_of();
  result<void, start_error> open_backups();
  void open_search();
  void start_notices();
  void open_shell_port();
  void answer_members();
  result<void, start_error> reload_shell_secrets();
  actors::inspection::node_parts node_parts_of();
  std::string find_demo();
  actors::http::console_parts console_parts_of();
  actors::http::node_functions node_functions_of();
  actors::http::http_options http_options_of();
  actors::http::route_addresses addresses() const;
  void add_gauges();
  void add_known_gauges();
  void add_pool_gauges();
  void start_history();
  void look_at_resources();
  void stop_serving(std::chrono::steady_clock::time_point deadline);
  void stop_replicas();

  configs::node_config caf_config_;
  std::string config_file_;
  /// See `configs::options::given`.
  std::set<std::string> given_;
  /// At the start. `backup_space_` follows a reload.
  std::chrono::steady_clock::time_point started_
    = std::chrono::steady_clock::now();
  file_shares files_;
  std::size_t io_threads_ = 1;
  /// Null without `files.dir`.
  std::shared_ptr<actors::http::disk_files> disk_files_;
  std::shared_ptr<node_files> user_files_;
  /// Empty if the client API is off.
  std::string client_api_url_;
  bool demo_there_ = false;
  std::string demo_secret_;
  std::string token_file_;
  /// The token for `/backup`. Unlike `token_`, it can be set while
  /// `http.manager-token-on` is off.
  std::string operation_token_;
  std::shared_ptr<actors::named_tokens> tokens_;
  std::shared_ptr<const actors::move_state> move_;
  std::unique_ptr<caf::actor_system> system_;
  std::shared_ptr<backup_status> backup_status_
    = std::make_shared<backup_status>();
  std::shared_ptr<backup_space> backup_space_;
  /// Null without a backup log.
  std::shared_ptr<log_inlet> log_inlet_ = log_inlet::for_node(*config_);
  actors::service_handle<backup_scheduler> backups_;
  certificate_ends certificates_{config_};
  std::unique_ptr<whole_node_port> port_;
  std::unique_ptr<actors::service_host> services_;
  /// It outlives `services_`. Each service holds the metrics, so a gauge that
  /// had its own copy would keep both alive forever.
  actors::service_reports service_reports_;
  std::shared_ptr<actors::admin_actions> actions_;
  back_end back_end_;
  jwt_login jwt_;
  node_words words_;
  push_offer push_;
  notice_inlets notices_;
  published_search_status search_status_;
  std::unique_ptr<scheduler_probe> probe_;
  /// `/healthz` has its own, because the watchdog must not find its tick.
  std::unique_ptr<scheduler_probe> http_probe_;
  /// These three are null on a single node.
  std::unique_ptr<member_join> joining_;
  std::unique_ptr<cluster_member> member_;
  std::shared_ptr<actors::inspection::shell_relay> shell_relay_;
  std::unique_ptr<actors::http::http_listener> http_;
  loop_times loop_times_;
  std::unique_ptr<actors::gateway> gateway_;
  /// Null if the client API is off.
  std::unique_ptr<actors::http::http_listener> client_api_;
  /// Null without `console.moderator-addr`.
  std::unique_ptr<actors::http::http_listener> moderators_;
  std::unique_ptr<actors::inspection::shell_port> shells_;
  /// Set at the end of the start, when the node has created all its secrets.
  std::atomic<bool> built_{false};
  std::atomic<bool> stopping_{false};
  request requested_ = request::none;
  bool stopped_ = false;
};

/// Returns "" if the console is on.
std::string why_console_is_off(const option_values& config);

/// Returns the function behind /settle. It uses `shells` only while `is_built`.
decltype(actors::http::node_functions::settle)
settle_for_http(const std::atomic<bool>& is_built,
                const std::unique_ptr<actors::inspection::shell_port>& shells);

inline std::chrono::milliseconds ms(configs::duration d) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(d);
}

} // namespace jindou::app
