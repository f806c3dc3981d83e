#pragma once

#include <algorithm>
#include <chrono>

namespace jindou::actors {

/// Chooses the pause before each restart of one service. Pure.
class restart_pauses {
public:
  using clock = std::chrono::steady_clock;

  static constexpr clock::duration first = std::chrono::milliseconds{250};
  static constexpr clock::duration longest = std::chrono::minutes{1};

  /// After this long without a failure, the pause is short again.
  static constexpr clock::duration recovery_time = std::chrono::minutes{10};

  /// Returns twice the previous pause.
  clock::duration after_failure(clock::time_point now) {
    if (now >= recovered_at_)
      pause_ = first;
    else
      pause_ = std::min(2 * pause_, longest);
    recovered_at_ = now + recovery_time;
    return pause_;
  }

private:
  clock::duration pause_{};
  clock::time_point recovered_at_ = clock::time_point::min();
};

} // namespace jindou::actors
