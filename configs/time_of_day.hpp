#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace jindou::configs {

/// A time on the local clock.
struct time_of_day {
  int hour = 0;
  int minute = 0;

  /// Reads "03:00" or "3:00".
  static std::optional<time_of_day> parse(std::string_view text);

  /// Returns when it came last, at or before `now`. Units: s since 1970.
  std::int64_t last_before(std::int64_t now) const;
};

} // namespace jindou::configs
