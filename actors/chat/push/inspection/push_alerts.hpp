#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/alerts/alert_table.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// Returns an alert if all pushes to a provider have failed for too long. Pure.
inline std::vector<alert> failing_pushes(std::string_view provider,
                                         std::int64_t failing_s) {
  constexpr std::int64_t minutes = alert_rows::push_failing.threshold;
  if (failing_s < minutes * 60)
    return {};
  return {{alert_rows::push_failing.name, std::string{provider},
           "all pushes have failed for " + std::to_string(failing_s / 60)
             + " minutes (threshold: " + std::to_string(minutes)
             + " minutes)"}};
}

/// Returns an alert if a push that is due has waited for too long. `waits_for`
/// is a provider, or "node". Pure.
inline std::vector<alert> late_pushes(std::string_view waits_for,
                                      std::int64_t late_s) {
  constexpr std::int64_t threshold_s = alert_rows::push_late.threshold;
  if (late_s < threshold_s)
    return {};
  return {{alert_rows::push_late.name, std::string{waits_for},
           "a push that is due has waited for " + std::to_string(late_s)
             + " s (threshold: " + std::to_string(threshold_s) + " s)"}};
}

} // namespace jindou::actors::inspection
