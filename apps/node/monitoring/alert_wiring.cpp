// Sets up the alerts about the disk and the backup command, and the webhook
// that receives all alerts.

#include "actors/inspection/alerts/disk_alerts.hpp"
#include "apps/node/monitoring/alert_sender.hpp"
#include "apps/node/node_impl.hpp"
#include "storage/store_health.hpp"

namespace jindou::app {

namespace {

/// Returns the problems of the store that make a node not ready and that no
/// alert rule reports. They have the names that the command `overview` uses.
std::vector<actors::inspection::alert> store_outages(const local_replicas& of) {
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch()
                      / std::chrono::milliseconds{1};
  std::vector<actors::inspection::alert> res;
  if (of.health().no_space)
    res.push_back({"DiskFull", "store", "the node rejects messages", now_ms});
  if (const auto n = of.condition().damaged_groups().size(); n != 0)
    res.push_back({"GroupsDamaged", "store",
                   fmt::format("quarantined Raft groups: {}", n), now_ms});
  return res;
}

} // namespace

void node::impl::add_upkeep_alerts() {
  const auto free_min = config_->storage.free_bytes_min;
  watch_->add_rules(
    [free_min, of = replicas_->shared_health(), upkeep = backup_scheduler_] {
      const auto last = upkeep->last();
      auto res = actors::inspection::filling_disk(of->free_bytes, free_min,
                                                  last.disk_bytes);
      if (!last.command_fault.empty())
        res.push_back(
          {"JindouBackupCommandFailed", "backup", last.command_fault});
      return res;
    });
}

void node::impl::start_alert_sender() {
  alert_sender_ = std::make_shared<alert_sender>(*config_, stats_, [this] {
    auto res = store_outages(*replicas_);
    const auto report = watch_->last();
    res.insert(res.end(), report->alerts.begin(), report->alerts.end());
    return res;
  });
}

} // namespace jindou::app
