#include "actors/inspection/alerts/service_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/services/supervision/restart_pauses.hpp"

#include <spdlog/fmt/fmt.h>

#include <chrono>

namespace jindou::actors::inspection {

/// The texts leave out the error, because an alert can be posted to a webhook.
std::vector<alert> service_alerts(const std::vector<service_report>& all) {
  constexpr auto minutes
    = restart_pauses::recovery_time / std::chrono::minutes{1};
  std::vector<alert> res;
  for (const auto& x : all) {
    const auto what = fmt::format("service {}", x.row->name);
    if (x.failed_recently)
      res.push_back({alert_rows::service_failed.name, what,
                     fmt::format("the background service has failed in the "
                                 "last {} minutes. Restarts so far: {}",
                                 minutes, x.restarts)});
    if (x.state == service_state::stuck)
      res.push_back({alert_rows::service_stuck.name, what,
                     fmt::format("a step of the background service has not "
                                 "ended (threshold: {} s)",
                                 x.row->step_time_max.count())});
  }
  return res;
}

} // namespace jindou::actors::inspection
