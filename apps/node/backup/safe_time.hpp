#pragma once

#include <cstdint>

namespace jindou::app {

/// Checks the time up to which a backup is complete. A time in the future is
/// from a clock that was ahead. It would call all new changes safe, so it stays
/// void, also when the true time has reached it. Pure.
/// Units: ms since 1970.
class safe_time_check {
public:
  /// Returns `time_ms`, or 0 if it is void.
  std::uint64_t checked(std::uint64_t time_ms, std::uint64_t now_ms) {
    if (time_ms > now_ms + correction_ms_max)
      void_ms_ = time_ms;
    return time_ms == void_ms_ ? 0 : time_ms;
  }

private:
  /// A history also goes on after such a small correction of the clock.
  static constexpr std::uint64_t correction_ms_max = 60'000;

  std::uint64_t void_ms_ = 0;
};

} // namespace jindou::app
