#include "actors/services/admin_actions/action_saver.hpp"
#include "apps/node/back_end/push_providers.hpp"
#include "apps/node/backup/restore/comparison_service.hpp"
#include "apps/node/backup/restore/empty_start.hpp"
#include "apps/node/monitoring/alert_wiring.hpp"
#include "apps/node/monitoring/busy_wiring.hpp"
#include "apps/node/monitoring/erasure_monitoring.hpp"
#include "apps/node/move/move_wiring.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/memory_meter.hpp"
#include "apps/node/start/omission_check.hpp"
#include "apps/node/start/secret_file.hpp"
#include "apps/node/wiring/background_tasks.hpp"
#include "apps/node/wiring/channel_links.hpp"
#include "messages/rate_limits.hpp"
#include "messages/scheduling/parallel_parts.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::app {

namespace {

/// Returns the number of threads for the client API, and also for Web Push.
std::size_t http_threads(const option_values& x) {
  // Each of the two needs less than a tenth of a node's processor time.
  constexpr std::size_t threads_max = 4;
  return std::min(parallel_parts(configs::scheduler_threads(x.scheduler)),
                  threads_max);
}

} // namespace

// -- start --------------------------------------------------------------------

result<void, start_error>
node::impl::build(const std::function<void()>& before_serving) {
  look_at_resources();
  if (auto ok = words_.load(config_->moderation); !ok)
    return start_error{1, ok.error().text};
  if (auto ok = open_store(); !ok)
    return ok;
  add_upkeep_alerts(*watch_, *config_, *replicas_, backup_status_);
  add_file_alerts(*watch_, file_status_);
  monitor_erasures(*watch_, *stats_, *replicas_);
  service_reports_ = services_->reports();
  add_service_alerts(*watch_, service_reports_);
  add_busy_shares(watch_, *stats_,
                  store_parts(*system_, replicas_->appliers().all().size()),
                  *services_, loop_times_);
  actions_ = actors::add_action_saver(*services_, config_->node.data_dir);
  add_message_repair(*services_);
  if (peers_)
    share_presence(*system_);
  if (auto ok = open_back_end(); !ok)
    return ok;
  if (auto ok = add_retention(*services_, entries_of(log_inlet_)); !ok)
    return ok;
  if (auto ok = start_services(*services_, actors::node_part::store); !ok)
    return ok;
  if (auto ok = open_pools(); !ok)
    return ok;
  if (auto ok = open_links(); !ok)
    return ok;
  if (auto ok = start_background_tasks(); !ok)
    return ok;
  before_serving();
  if (auto ok = open_listeners(); !ok)
    return ok;
  add_gauges();
  open_shell_port();
  add_alert_sender(*services_, *config_, stats_,
                   [this] { return alerts_to_post(*watch_, *replicas_); });
  if (auto ok = start_services(*services_, actors::node_part::listeners); !ok)
    return ok;
  built_ = true;
  return {};
}

result<void, start_error> node::impl::open_pools() {
  if (auto ok = open_jwt_login(); !ok)
    return ok;
  tokens_ = follow_named_tokens(*change_router_, *replicas_);
  move_ = follow_move(config_->node.receive_move, *change_router_, *replicas_,
                      *stats_);
  start_notices();
  build_pools(*system_);
  probe_ = std::make_unique<scheduler_probe>(*system_);
  http_probe_ = std::make_unique<scheduler_probe>(*system_);
  return follow_system_accounts(accounts_, *change_router_, *replicas_);
}

void node::impl::look_at_resources() {
  memory_ = make_memory_gate(configs::memory_limit(*config_));
  io_threads_ = configs::io_threads(
    config_->gateway, configs::own_resources().cores, memory_->limit());
  loop_times_.gateway = make_busy_times(io_threads_);
  if (!config_->client_api.addr.empty())
    loop_times_.client_api = make_busy_times(http_threads(*config_));
  loop_times_.pushes = make_busy_times(http_threads(*config_));
  spdlog::info("[node-resources] node runs its actors on {} threads and may "
               "use {} MiB of memory. I/O threads: {}. The caches of channels "
               "and of rows have up to {} MiB each.",
               configs::scheduler_threads(config_->scheduler),
               memory_->limit() >> 20, io_threads_,
               configs::state_cache_bytes(memory_->limit()) >> 20);
  auto files = raise_open_files();
  files_ = share_files(files, config_->webhook.pool_size
                                + push_connections_max(*config_));
  if (!config_->client_api.addr.empty())
    files_.add_client_api(config_->client_api.connections_max);
  if (!config_->console.moderator_addr.empty())
    files_.add_moderators();
  if (!config_->files.dir.empty())
    files_.add_transfers(rate_limits::node_transfers.amount);
  // What only follows from a large memory also follows the open files.
  const auto wanted = given_.contains("gateway.connections-max")
                        ? config_->gateway.connections_max
                        : std::min(config_->gateway.connections_max,
                                   option_values{}.gateway.connections_max);
  if (wanted > files_.clients)
    spdlog::warn("[few-open-files] the process may open only {} files, so at "
                 "most {} clients can connect instead of {}. Raise the limit "
                 "with LimitNOFILE in the systemd unit or with `ulimit -n`.",
                 files, files_.clients, wanted);
}

result<void, start_error> node::impl::open_store() {
  const auto may_begin = check_empty_start(config_, config_file_);
  if (!may_begin)
    return may_begin.error();
  system_ = std::make_unique<caf::actor_system>(caf_config_);
  auto replicas = local_replicas::open(*system_, config_, stats_,
                                       {peers_, change_router_, memory_,
                                        observer_for(log_inlet_), *may_begin,
                                        !given_.contains("storage.linger")});
  if (!replicas)
    return replicas.error();
  replicas_ = *std::move(replicas);
  port_ = std::make_unique<whole_node_port>(*system_, *replicas_, *this);
  services_
    = std::make_unique<actors::service_host>(*system_, *port_, config_, stats_);
  remember_options(*config_, *replicas_);
  if (auto ok = open_backups(); !ok)
    return ok;
  watch_ = std::make_shared<actors::inspection::watch>(
    stats_,
    [book = replicas_->damaged_messages(), of = replicas_->shared_health(),
     upkeep = backup_status_] {
      return actors::inspection::lost_messages{
        book->size(), book->first(), of->retention_held,
        upkeep->last().backup_fault, of->writing.hanging_s()};
    },
    [host = replicas_->host()] {
      return actors::inspection::figures_of(*host->snapshot());
    });
  add_hang_alerts(*watch_, *replicas_);
  watch_backups(*services_, *watch_, *stats_, {config_, backup_status_});
  watch_->add_rules([this] { return certificates_.alerts(); });
  watch_->add_rules([of = replicas_->shared_health()] {
    return actors::inspection::waiting_reports(of->open_reports,
                                               of->report_waited_s);
  });
  if (peers_)
    joining_
      = std::make_unique<member_join>(*config_, *replicas_, peers_->sender());
  return read_manager_token();
}

result<void, start_error> node::impl::open_back_end() {
  if (auto ok = push_.open(*config_); !ok)
    return ok;
  back_end::parts of{config_, stats_,         replicas_->slots(),
                     *port_,  change_router_, cluster_clock(),
                     nullptr};
  if (peers_) {
    of.cluster = [host = replicas_->host()] { return host->snapshot(); };
    of.presence = presence_->parts()->presence;
  }
  of.health = replicas_->shared_health();
  of.online = online_;
  of.user_events = user_events_;
  of.services = services_.get();
  of.webhook_time = loop_times_.webhooks;
  of.push_times = loop_times_.pushes;
  auto ok = back_end_.open(of);
  if (ok)
    back_end_.attach(*watch_);
  return ok;
}

bool node::impl::lives() {
  return probe_ && probe_->answered()
         && !replicas_->hangs()->last()->needs_restart();
}

std::string node::impl::not_ready() const {
  if (stopping_)
    return "stopping";
  if (!built_)
    return "starting";
  if (joining_ && joining_->is_incomplete())
    return "the node waits for the secrets of the cluster";
  auto why = replicas_->condition().not_ready();
  return why.empty() || !member_ ? why : member_->with_reasons(why);
}

node::request node::impl::poll() {
  replicas_->hangs()->look();
  if (member_) {
    member_->note_offsite(backup_status_->offsite().safe_until_ms());
    member_->advertise(back_end_, jwt_, push_);
  }
  // The node has just written that file, so it can read it.
  const auto sign_again
    = [this] { static_cast<void>(back_end_.read_files(*config_)); };
  if (replicas_->requests().removed) {
    spdlog::warn(
      "[member-removed] node {} is no longer a member of the cluster "
      "and exits. Disable its service and delete {}. To use this "
      "machine again, run `member add` and start it with an empty "
      "data directory.",
      replicas_->node(), config_->node.data_dir);
    requested_ = request::exit;
  } else if (joining_ && joining_->prepare_restart(sign_again)) {
    spdlog::info(
      "[member-restarts] node joins the cluster, and restarts inside "
      "this process to use a new boot number and the cluster's secrets");
    requested_ = request::restart;
  }
  return requested_;
}

// -- the node -----------------------------------------------------------------

node::node(std::unique_ptr<impl> x) : impl_(std::move(x)) {
  // nop
}

node::~node() = default;

result<std::unique_ptr<node>, start_error>
node::start(const configs::options& chosen,
            const std::function<void()>& before_serving) {
  auto x = std::make_unique<impl>(chosen);
  if (auto ok = x->build(before_serving); !ok)
    return ok.error();
  return std::unique_ptr<node>{new node{std::move(x)}};
}

void node::stop() {
  impl_->stop();
}

std::function<std::string()> node::shutdown_state() const {
  return [of = impl_->progress] { return of->awaited(); };
}

void node::announce(banner_printer print) const {
  impl_->announce(print);
}

std::string node::ports() const {
  return impl_->ports();
}

node::request node::poll() {
  return impl_->poll();
}

std::string node::not_ready() const {
  return impl_->not_ready();
}

bool node::lives() {
  return impl_->lives();
}

void node::reload(const configs::options& fresh) {
  impl_->reload(fresh);
}

void node::deliver(const user_delivery_ptr& batch) {
  impl_->deliver(batch);
}

} // namespace jindou::app
