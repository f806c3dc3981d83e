#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace jindou::actors {

/// The schedule by which a stopping cluster member closes its clients. They
/// reconnect to the other members at once, so closing all of them together
/// would flood those members with logins. Pure.
class close_waves {
public:
  /// The number of clients that a member can take over without a noticeable
  /// delay. Waves are larger only if the time does not suffice.
  static constexpr std::size_t clients_per_wave = 100;

  /// The time between two waves.
  static constexpr std::chrono::milliseconds pause{100};

  /// The last wave starts at most `time` after the first one.
  constexpr close_waves(std::size_t clients, std::chrono::milliseconds time)
      : count_(std::clamp<std::size_t>(
          share_of(clients, clients_per_wave), 1,
          1 + static_cast<std::size_t>(std::max(time, {}) / pause))) {
    // nop
  }

  /// Returns the number of waves, which is at least 1.
  constexpr std::size_t count() const {
    return count_;
  }

  /// Returns how many of the remaining clients the next wave closes.
  /// `waves_left` includes that wave, so the last one closes all.
  static constexpr std::size_t share_of(std::size_t clients,
                                        std::size_t waves_left) {
    return (clients + waves_left - 1) / waves_left;
  }

private:
  std::size_t count_;
};

} // namespace jindou::actors
