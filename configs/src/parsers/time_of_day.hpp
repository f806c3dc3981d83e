#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace jindou::configs {

/// A time of day in the local time zone.
struct time_of_day {
  int hour = 0;
  int minute = 0;

  /// Parses a time such as "03:00" or "3:00".
  static std::optional<time_of_day> parse(std::string_view text);

  /// Returns the most recent moment, at or before `now`, at which the local
  /// clock showed this time of day.
  /// Units: seconds since 1970.
  std::int64_t last_before(std::int64_t now) const;
};

} // namespace jindou::configs
