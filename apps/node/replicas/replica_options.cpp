#include "apps/node/replicas/replica_options.hpp"

#include "apps/node/cluster/member_wiring.hpp"
#include "apps/node/sudden_end.hpp"
#include "cluster/slot_table.hpp"
#include "configs/src/resources.hpp"
#include "messages/memory_gate.hpp"
#include "storage/log/log_writer.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <random>
#include <utility>

namespace jindou::app {

namespace {

std::vector<cluster::restored_group>
restored_groups(const storage::start_report& report) {
  std::vector<cluster::restored_group> res;
  for (auto& x : report.replicas) {
    if (!x.healthy()) {
      spdlog::error("[replica-quarantined] the replica of group {} is "
                    "quarantined and out of service: {}",
                    x.row.group, x.quarantine_reason);
      continue;
    }
    if (x.looked_at_again)
      spdlog::info("[replica-back] the replica of group {} is back in service. "
                   "An earlier version quarantined it, but corrupt messages "
                   "alone no longer cause a quarantine.",
                   x.row.group);
    cluster::restored_group g{storage::restored_of(x), {}};
    for (auto& t : x.tail)
      g.tail.push_back({t.entry, t.pos});
    res.push_back(std::move(g));
  }
  return res;
}

} // namespace

storage::store_options store_options_of(const shared_options& config) {
  storage::store_options x;
  x.config = config;
  x.dir = config->node.data_dir;
  x.reader_cache_kib = static_cast<std::uint32_t>(
    scaled_to_memory(x.reader_cache_kib, configs::memory_limit(*config)));
  return x;
}

std::shared_ptr<storage::damage_list>
damage_list_of(const storage::start_report& report,
               const log_writer_actor& writer) {
  if (!report.damaged.empty())
    spdlog::error("[messages-damaged] store has corrupt messages: {}, the "
                  "first is {}. All other messages are still available.",
                  report.damaged.size(), report.damaged.front().what);
  auto note = [to = writer.address()](const storage::damaged_row& x) {
    keep_note(to, put_of(x));
  };
  return std::make_shared<storage::damage_list>(report.damaged,
                                                std::move(note));
}

std::int64_t newest_log_time(const storage::start_report& report) {
  std::uint64_t res = 0;
  for (auto& x : report.replicas) {
    res = std::max(res, x.cut.log_time);
    for (auto& t : x.tail)
      res = std::max(res, t.log_time);
  }
  return static_cast<std::int64_t>(res);
}

std::uint32_t data_groups_of(const storage::start_report& report,
                             const shared_options& config) {
  // Group 0 is the control group, so the highest group id is the number of data
  // groups.
  std::uint32_t groups = 0;
  for (auto& x : report.replicas)
    groups = std::max<std::uint32_t>(groups, x.row.group);
  if (groups != config->cluster.groups)
    spdlog::warn("[groups-kept] store keeps the {} groups that it was created "
                 "with. cluster.groups = {} applies only to a new store.",
                 groups, config->cluster.groups);
  return groups;
}

std::shared_ptr<const storage::group_map>
groups_of_slots(std::uint32_t groups) {
  auto table = cluster::slot_table::initial(groups);
  return std::make_shared<const storage::group_map>(table.groups_of_slots());
}

storage::applier_options
applier_options_of(const shared_options& config,
                   std::shared_ptr<const storage::start_report> report,
                   std::shared_ptr<cache_validity> versions,
                   metrics_ptr stats) {
  storage::applier_options x;
  x.config = config;
  x.state.path = config->node.data_dir + "/store.db";
  auto memory = configs::memory_limit(*config);
  x.state.cache_kib
    = static_cast<std::uint32_t>(scaled_to_memory(x.state.cache_kib, memory));
  x.state.clean_bytes_max = configs::state_cache_bytes(memory);
  x.state.salt = std::random_device{}();
  x.report = std::move(report);
  x.cache_validity = std::move(versions);
  x.counters = std::move(stats);
  x.fatal = store_failed;
  return x;
}

cluster::raft_host_options host_options_of(
  const shared_options& config, const storage::start_report& report,
  const std::shared_ptr<storage::store_health>& health, metrics_ptr stats) {
  cluster::raft_host_options x;
  x.groups = restored_groups(report);
  x.limits.window = window_of(*config);
  // Half of the limit must still hold the flushes that can be under way.
  x.limits.unapplied_bytes_max
    = std::max(scaled_to_memory(x.limits.unapplied_bytes_max,
                                configs::memory_limit(*config)),
               2 * limits::flushes_in_flight_max * limits::flush_bytes_max);
  x.limits.level = newest_feature_level;
  x.metrics = std::move(stats);
  x.fatal = host_failed;
  x.status = std::make_shared<cluster::host_status>();
  x.disk = [health] {
    if (health->exhausted)
      return disk_state::exhausted;
    return health->no_space ? disk_state::low : disk_state::ample;
  };
  x.damaged = [health](group_id group) { return health->damaged(group); };
  x.cluster.seed = std::random_device{}();
  return x;
}

} // namespace jindou::app
