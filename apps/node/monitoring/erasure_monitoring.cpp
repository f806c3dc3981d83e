#include "apps/node/monitoring/erasure_monitoring.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/chat/users/inspection/erasure_alerts.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

namespace jindou::app {

namespace {

/// A step that keeps failing does so at least this often.
constexpr std::int64_t erasure_failure_gap_ms_max = 15'000;

/// Reads the facts on any thread.
struct erasure_probe {
  std::shared_ptr<const storage::store_health> health;
  std::shared_ptr<cluster::host_port> host;
  /// Until its first sweep, a node does not know what it has erased.
  std::int64_t started_ms = wall_clock_ms();

  std::chrono::milliseconds lag_of(std::int64_t erased_to_ms) const {
    const auto now = wall_clock_ms();
    return std::chrono::milliseconds{
      now - std::min(now, std::max(erased_to_ms, started_ms))};
  }

  actors::inspection::erasure_facts facts() const {
    const auto raft = host->snapshot();
    const auto is_absent
      = [](const auto& x) { return !x.alive && holds_data(x.listed.state); };
    const auto is_corrupt
      = [this](const auto& x) { return health->damaged(x.id); };
    const auto lacks_leader = [](const auto& x) { return x.leader == 0; };
    return {.jobs = health->user_erasures + health->group_erasures,
            .blocked_checkpoints = health->blocked_checkpoints,
            .disk_is_full = health->exhausted,
            .has_corrupt_group = std::ranges::any_of(raft->groups, is_corrupt),
            .lacks_leader = std::ranges::any_of(raft->groups, lacks_leader),
            .lacks_member = std::ranges::any_of(raft->members, is_absent),
            .steps_fail = health->erasure_failed_at_ms
                          > actors::steady_ms() - erasure_failure_gap_ms_max,
            .retention_is_held = health->retention_held > 0,
            .store_lag = lag_of(health->erased_to_ms),
            .search_lag = lag_of(health->search_erased_to_ms)};
  }
};

} // namespace

void monitor_erasures(actors::inspection::watch& alerts, metrics& gauges,
                      const local_replicas& of) {
  const erasure_probe probe{of.shared_health(), of.host()};
  for (const auto& one : actors::inspection::erasure_obstacles())
    gauges.gauge("jindou_erasure_blocked",
                 "1 while an erasure cannot finish for the reason in the label "
                 "cause. At most one cause has the value 1.",
                 "cause=\"" + std::string{one.cause} + '"',
                 [probe, why = &one] {
                   return erasure_obstacle_in(probe.facts()) == why ? 1.0 : 0.0;
                 });
  alerts.add_rules([probe] { return erasure_alerts(probe.facts()); });
}

} // namespace jindou::app
