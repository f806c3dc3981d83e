#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// Returns an alert if all pushes to a provider have failed for too long. Pure.
inline std::vector<alert> failing_pushes(std::string_view provider,
                                         std::int64_t failing_s) {
  constexpr std::int64_t threshold_s = 300;
  if (failing_s < threshold_s)
    return {};
  return {{"JindouPushFailing", std::string{provider},
           "all pushes have failed for " + std::to_string(failing_s / 60)
             + " minutes (threshold: 5 minutes)"}};
}

/// Returns an alert if a push that is due has waited for too long. `waits_for`
/// is a provider, or "node". Pure.
inline std::vector<alert> late_pushes(std::string_view waits_for,
                                      std::int64_t late_s) {
  constexpr std::int64_t threshold_s = 30;
  if (late_s < threshold_s)
    return {};
  return {{"JindouPushLate", std::string{waits_for},
           "a push that is due has waited for " + std::to_string(late_s)
             + " s (threshold: 30 s)"}};
}

} // namespace jindou::actors::inspection
