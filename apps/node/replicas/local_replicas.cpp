#include "apps/node/replicas/local_replicas.hpp"

#include "actors/pools/barrier_port.hpp"
#include "actors/pools/proposals.hpp"
#include "apps/node/cluster/member_wiring.hpp"
#include "apps/node/replicas/replica_options.hpp"
#include "apps/node/replicas/snapshot_wiring.hpp"
#include "apps/node/spawn_detached.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/start/store_fault.hpp"
#include "apps/node/sudden_end.hpp"
#include "cluster/raft_host.hpp"
#include "cluster/slot_table.hpp"
#include "configs/src/command_line.hpp"
#include "messages/catalog/command.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/scheduling/scheduler.hpp"
#include "storage/log/log_store.hpp"
#include "storage/log/log_writer.hpp"
#include "storage/log/readers/reader.hpp"
#include "storage/log/readers/reader_actor.hpp"
#include "storage/snapshots/snapshot_actors.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/state/applier/applier.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "storage/store_health.hpp"

#include <caf/scoped_actor.hpp>

#include <chrono>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;
using scheduling::job_kind;

/// How often the free space of the disk is measured.
constexpr auto probe_interval = 500ms;

/// Keeps the initial slot table in the control group of a new store.
errc keep_slot_table(actors::node_port& node, std::uint32_t groups) {
  const std::vector<command::any> put{
    *cluster::first_slot_table(std::nullopt, groups)};
  auto done = await_reply<actors::applied_list>([&](auto answer) {
    node.propose(*actors::proposal_of(0, put), std::move(answer));
  });
  return done ? errc::none : done.error();
}

/// Returns a health record that names the replicas that are already corrupt.
std::shared_ptr<storage::store_health>
health_of(const storage::start_report& found) {
  auto res = std::make_shared<storage::store_health>();
  for (const auto& x : found.replicas)
    res->set_damaged(x.row.group, !x.healthy());
  return res;
}

} // namespace

result<std::unique_ptr<local_replicas>, start_error>
local_replicas::open(caf::actor_system& system, const shared_options& config,
                     metrics_ptr stats, replica_neighbours others) {
  auto report = std::make_shared<storage::start_report>();
  auto store_options = store_options_of(config);
  auto store = storage::log_store::open(store_options, *report);
  if (!store)
    return open_fault(store_options.dir, store.error());
  std::unique_ptr<local_replicas> x{new local_replicas};
  x->peers_ = std::move(others.peers);
  x->listener_ = std::move(others.listener);
  x->memory_ = std::move(others.memory);
  x->committed_ = std::move(others.committed);
  x->may_bootstrap_ = others.may_bootstrap;
  x->waits_for_senders_ = others.waits_for_senders;
  x->node_ = report->node_id;
  x->boot_ = report->boot_id;
  x->ids_ = std::make_shared<id_generator>(x->node_, newest_log_time(*report));
  x->lineage_ = storage::lineage_of(*report);
  x->report_ = report;
  x->data_groups_ = data_groups_of(*report, config);
  if (x->data_groups_ == 0 || report->replicas.size() <= x->data_groups_)
    return store_fault(store_options.dir,
                       {storage::fault::corrupt, 0, 0, "replicas are missing"});
  x->group_of_slot_ = groups_of_slots(x->data_groups_);
  storage::log_writer_options writer;
  writer.store = std::make_shared<storage::log_store>(*std::move(store));
  writer.counters = stats;
  writer.fatal = store_failed;
  writer.config = config;
  writer.probe = probe_interval;
  x->health_ = writer.health = health_of(*report);
  x->copies_ = writer.copies;
  x->writer_ = spawn_service(system, job_kind::log_writer, storage::log_writer,
                             std::move(writer));
  x->damage_ = damage_list_of(*report, x->writer_);
  x->condition_.emplace(*report, x->health_, x->damage_);
  auto ok = x->start(system, config, std::move(stats));
  if (ok)
    return x;
  x->stop(system);
  return ok.error();
}

result<void, start_error> local_replicas::start(caf::actor_system& system,
                                                const shared_options& config,
                                                metrics_ptr stats) {
  auto store_options = store_options_of(config);
  for (std::size_t i = 0; i < config->storage.readers; ++i) {
    auto reader = storage::reader::open(store_options);
    if (!reader)
      return store_fault(store_options.dir, reader.error());
    readers_.push_back(
      spawn_detached(system, "history-reader", storage::reading,
                     storage::reader_options{
                       std::make_shared<storage::reader>(*std::move(reader)),
                       stats, store_failed, damage_, memory_}));
  }
  if (peers_) {
    auto spawned = spawn_snapshot_reader(system, store_options);
    if (!spawned)
      return store_fault(store_options.dir, spawned.error());
    snapshot_reader_ = *std::move(spawned);
  }
  introduce(system, config, std::move(stats));
  auto found = std::exchange(report_, nullptr);
  founds_ = found->created && !found->replicas.front().members().all.empty();
  first_handshake_ = handshake_of(*found);
  for (const auto& x : found->replicas)
    started_with_.push_back(x.last());
  return peers_ ? result<void, start_error>{} : settle(config);
}

result<void, start_error> local_replicas::settle(const shared_options& config) {
  if (!wait_until_ready())
    return start_error{configs::exit_failed,
                       "data directory " + config->node.data_dir
                         + ": timeout while waiting for a Raft group to become "
                           "ready. Earlier log lines may show the reason"};
  if (!founds_)
    return {};
  auto e = keep_slot_table(*port_, data_groups_);
  if (e == errc::none)
    return {};
  return start_error{configs::exit_failed,
                     "control group: " + std::string{to_string(e)}};
}

void local_replicas::spawn_appliers(caf::actor_system& system,
                                    storage::applier_options options) {
  options.now = [of = ages_] { return of->now(); };
  options.groups = group_of_slot_;
  options.writer = writer_;
  options.listener = listener_;
  options.readers = readers_;
  options.state.damage = damage_;
  options.health = health_;
  const auto count = scheduling::applier_count(system, data_groups_);
  options.team = storage::applier_team::make(options, count);
  std::vector<applier_actor> all;
  for (; options.number < count; ++options.number)
    all.push_back(spawn_service(system, job_kind::applier, storage::applier,
                                options, options.number));
  appliers_ = std::make_unique<applier_router>(std::move(all), group_of_slot_);
}

void local_replicas::introduce(caf::actor_system& system,
                               const shared_options& config,
                               metrics_ptr stats) {
  auto versions = std::make_shared<cache_validity>();
  host_port_ = std::make_shared<cluster::host_port>();
  ages_ = std::make_shared<age_clock>(config->node.data_dir,
                                      peers_ ? host_port_ : nullptr);
  spawn_appliers(system, applier_options_of(config, report_, versions, stats));
  auto map = std::make_shared<slot_map>();
  map->group_of = *group_of_slot_;
  map->cache_validity = std::move(versions);
  auto hosting = host_options_of(config, *report_, health_, std::move(stats));
  hosting.writer = writer_;
  for (group_id i = 0; i < report_->replicas.size(); ++i)
    hosting.appliers.push_back(appliers_->of_group(i));
  hosting.limits.appliers = appliers_->all().size();
  hosting.ids = ids_;
  hosting.waits_for_senders = waits_for_senders_;
  hosting.committed = committed_;
  hosting.cluster.may_bootstrap = may_bootstrap_;
  hosting.restart_above = [to = requests_](auto x) { to->restart_above = x; };
  hosting.removed = [to = requests_] { to->removed = true; };
  if (snapshot_reader_)
    hosting.snapshots = storage::make_snapshot_port(snapshot_reader_, writer_,
                                                    appliers_->all());
  groups_ = static_cast<std::uint32_t>(hosting.groups.size());
  status_ = hosting.status;
  hosting.port = host_port_;
  hangs_ = std::make_shared<hang_watch>(system, appliers_->all().size());
  condition_->follow(hosting, peers_ != nullptr, hangs_);
  if (peers_)
    join_cluster(hosting, *map, *peers_, *report_, config);
  host_ = spawn_service(system, job_kind::raft_host, cluster::raft_host,
                        std::move(hosting));
  for (group_id i = 0; i < report_->replicas.size(); ++i)
    map->groups.push_back({host_, appliers_->of_group(i)});
  actors::add_barrier_port(system, *map);
  slots_ = std::move(map);
  port_ = std::make_unique<replica_port>(system, slots_, *appliers_, ages_);
}

bool local_replicas::wait_until_ready() const {
  ready_deadline deadline{ready_deadline::clock::now(), start_step_max};
  for (;;) {
    auto ready = status_->ready_groups + status_->aside_groups;
    // Leaders come with the links, and those need only what the host shows.
    if (peers_ && !founds_ ? host_port_->snapshot()->groups.size() >= groups_
                           : ready >= groups_)
      return true;
    if (!deadline.holds(ready_deadline::clock::now(), ready))
      return false;
    std::this_thread::sleep_for(1ms);
  }
}

std::vector<std::pair<std::string, status_actor>>
local_replicas::actors() const {
  std::vector<std::pair<std::string, status_actor>> res{
    {"raft-host", host_}, {"log-writer", writer_}};
  for (std::size_t i = 0; i < appliers_->all().size(); ++i)
    res.emplace_back(applier_name(i), appliers_->all()[i]);
  for (std::size_t i = 0; i < readers_.size(); ++i)
    res.emplace_back("reader:" + std::to_string(i), readers_[i]);
  return res;
}

std::function<void(quarantine_row)> local_replicas::quarantine() const {
  return [writer = writer_](quarantine_row row) {
    caf::anon_send(writer,
                   std::make_shared<const quarantine_row>(std::move(row)));
  };
}

std::function<void(quarantine_order_ptr)>
local_replicas::quarantine_orders() const {
  return [writer = writer_](quarantine_order_ptr x) {
    caf::anon_send(writer, std::move(x));
  };
}

void local_replicas::stop(caf::actor_system& system,
                          const std::function<void(const char*)>& on_wait) {
  caf::scoped_actor self{system};
  slots_ = nullptr;
  port_ = nullptr;
  auto end = [&](auto& hdl, const char* name) {
    if (!hdl)
      return;
    on_wait(name);
    self->monitor(hdl);
    self->send_exit(hdl, caf::exit_reason::user_shutdown);
    self->receive([](const caf::down_msg&) {});
    hdl = nullptr;
  };
  end(host_, "Raft");
  end(snapshot_reader_, "the reader of snapshots");
  if (appliers_)
    for (auto hdl : appliers_->all())
      end(hdl, "the applier");
  appliers_.reset();
  for (auto& hdl : readers_)
    end(hdl, "a read of the store");
  end(writer_, "the last write to the store");
}

} // namespace jindou::app
