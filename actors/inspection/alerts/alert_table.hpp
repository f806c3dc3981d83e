#pragma once

#include <cstdint>
#include <string_view>

/// The rows of alerts.def, as far as the node needs them.
namespace jindou::actors::inspection {

/// Says how long a rule must be violated before its alert begins.
enum class alert_timing : std::uint8_t {
  at_once,
  /// Without this delay, a single slow event or error in a quiet minute would
  /// raise an alert.
  after_a_minute,
  /// For a momentary state that can come and go. See `alert_book`.
  mostly_for_a_minute,
};

struct alert_row {
  std::string_view name;
  alert_timing timing = alert_timing::at_once;
  /// Units: those of the row's texts.
  std::uint32_t threshold = 0;
  std::string_view advice;
};

namespace alert_rows {

#define JINDOU_PROBLEM(...)
#define JINDOU_ALERT(id, name, severity, timing, threshold, advice, ...)       \
  constexpr alert_row id{name, alert_timing::timing, threshold, advice};
#include "actors/inspection/alerts/alerts.def"
#undef JINDOU_ALERT
#undef JINDOU_PROBLEM

} // namespace alert_rows

/// Returns a row without a name and without advice if the alert is unknown.
alert_row alert_row_of(std::string_view name);

} // namespace jindou::actors::inspection
