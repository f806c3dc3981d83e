#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/alerts/alert_table.hpp"

#include <chrono>
#include <string>

namespace jindou::actors::inspection {

/// Returns the alert about a part that has made no progress for `time`. Pure.
inline alert hanging_part(const std::string& name, std::chrono::seconds time) {
  return {alert_rows::part_hanging.name, name,
          "this part of the node has made no progress for "
            + std::to_string(time.count()) + " s"};
}

} // namespace jindou::actors::inspection
