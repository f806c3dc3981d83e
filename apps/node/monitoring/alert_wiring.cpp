#include "apps/node/monitoring/alert_wiring.hpp"

#include "actors/inspection/alerts/disk_alerts.hpp"
#include "actors/inspection/alerts/file_alerts.hpp"
#include "storage/store_health.hpp"

#include <chrono>
#include <string>
#include <utility>

namespace jindou::app {

void add_upkeep_alerts(actors::inspection::watch& to,
                       const option_values& chosen, const local_replicas& of,
                       std::shared_ptr<const backup_scheduler> upkeep) {
  to.add_rules([free_min = chosen.storage.free_bytes_min,
                health = of.shared_health(), upkeep] {
    return actors::inspection::filling_disk(
      health->free_bytes + health->reusable_bytes, free_min,
      upkeep->last().disk_bytes);
  });
  to.add_rules([from = std::move(upkeep)] {
    return actors::inspection::failed_backup_command(
      from->last().command_fault);
  });
}

void add_file_alerts(actors::inspection::watch& to,
                     std::shared_ptr<const file_status> of) {
  to.add_rules(
    [from = std::move(of)] { return actors::inspection::file_alerts(*from); });
}

std::vector<actors::inspection::alert>
alerts_to_post(const actors::inspection::watch& rules,
               const local_replicas& of) {
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch()
                      / std::chrono::milliseconds{1};
  std::vector<actors::inspection::alert> res;
  if (of.health().no_space)
    res.push_back({"DiskFull", "store", "the node rejects messages", now_ms});
  if (const auto n = of.condition().damaged_groups().size(); n != 0)
    res.push_back({"GroupsDamaged", "store",
                   "quarantined Raft groups: " + std::to_string(n), now_ms});
  const auto report = rules.last();
  res.insert(res.end(), report->alerts.begin(), report->alerts.end());
  return res;
}

} // namespace jindou::app
