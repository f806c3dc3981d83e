#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/services/supervision/service_status.hpp"

#include <vector>

namespace jindou::actors::inspection {

/// Returns an alert for each background service that has failed recently or is
/// stuck. Pure.
std::vector<alert> service_alerts(const std::vector<service_report>& all);

} // namespace jindou::actors::inspection
