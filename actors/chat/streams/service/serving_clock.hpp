#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>

namespace jindou::actors {

/// Finds the log entries after which a leader has served for a given time. It
/// uses no wall clock, and forgets everything with the leadership. Pure.
class serving_clock {
public:
  using duration = std::chrono::steady_clock::duration;
  using time_point = std::chrono::steady_clock::time_point;

  /// Calls come every few seconds. After a longer gap, the process has probably
  /// not run, so only this much of it counts.
  static constexpr duration gap_max = std::chrono::seconds{15};

  /// Notes that the group has applied the log up to `applied`. Returns the last
  /// index that it had applied `wait` earlier, or 0.
  std::uint64_t note(time_point now, std::uint64_t applied, duration wait) {
    served_ += std::min(now - last_.value_or(now), gap_max);
    last_ = now;
    if (samples_.empty() || served_ - samples_.back().at >= wait / samples_max)
      samples_.push_back({served_, applied});
    while (!samples_.empty() && served_ - samples_.front().at >= wait) {
      old_ = samples_.front().applied;
      samples_.pop_front();
    }
    return old_;
  }

private:
  static constexpr int samples_max = 128;

  struct sample {
    duration at;
    std::uint64_t applied = 0;
  };

  std::deque<sample> samples_;
  duration served_{};
  std::optional<time_point> last_;
  std::uint64_t old_ = 0;
};

} // namespace jindou::actors
