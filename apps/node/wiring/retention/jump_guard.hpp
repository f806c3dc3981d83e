#pragma once

#include <cstdint>

namespace jindou::app {

/// Notices that the wall clock of a single node has jumped far ahead, by
/// comparing it with the monotonic clock.
/// Units: ms. Wall clock times count from 1970.
class jump_guard {
public:
  /// A time service corrects a running clock by far less than 10 minutes.
  static constexpr std::int64_t jump_ms_max = 600'000;

  /// A start cannot distinguish a jump from the time for which the node was
  /// stopped. It accepts 7 days.
  static constexpr std::int64_t downtime_ms_max = 604'800'000;

  /// What a node remembers over a restart.
  struct memory {
    std::int64_t time = 0;
    bool jumped = false;
    /// After a jump, the time for which the node has run without another one.
    std::int64_t steady_ms = 0;
    std::int64_t wall = 0;
  };

  /// Trusts the clock, whatever it shows.
  jump_guard(std::int64_t wall, std::int64_t steady)
      : base_(wall - steady), wall_base_(base_), last_jump_(steady) {
    // nop
  }

  /// Continues after a restart.
  jump_guard(std::int64_t wall, std::int64_t steady, memory last)
      : jump_guard(wall, steady) {
    if (wall - last.time > (last.jumped ? jump_ms_max : downtime_ms_max))
      base_ = last.time - steady;
    if (wall - last.wall <= downtime_ms_max)
      last_jump_ -= last.steady_ms;
  }

  /// Returns the last trusted time plus the time that has passed since. That is
  /// `wall` unless the clock has jumped far ahead and is not corrected yet.
  memory check(std::int64_t wall, std::int64_t steady) {
    const auto jumped = wall - steady - base_ > jump_ms_max;
    if (!jumped)
      base_ = wall - steady;
    if (wall - steady - wall_base_ > jump_ms_max)
      last_jump_ = steady;
    wall_base_ = wall - steady;
    return {base_ + steady, jumped, jumped ? steady - last_jump_ : 0, wall};
  }

private:
  // The trusted time at the monotonic time 0.
  std::int64_t base_;
  // The same for the wall clock, as of the last check.
  std::int64_t wall_base_;
  // The monotonic time of the last jump ahead.
  std::int64_t last_jump_;
};

} // namespace jindou::app
