#pragma once

#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace jindou::actors {

/// Returns how many frames the node has sent and how many marks it has proposed
/// since its start. Its processor time grows with this number.
std::uint64_t work_done(const metrics& of);

/// Says how busy the node is. The waits that merge marks and receipts are
/// shorter while it has time to spare. Pure.
class node_load {
public:
  using clock = std::chrono::steady_clock;

  /// Up to this work per second, a wait has an eighth of its length. The chat
  /// benchmark reaches it with about 100 messages per second.
  static constexpr double quiet_rate = 2'000;

  /// From this work per second on, a wait has its full length.
  static constexpr double busy_rate = 4'000;

  /// Takes the current result of `work_done`.
  void note(std::uint64_t work, clock::time_point now);

  /// Returns 0 up to `quiet_rate`, and 1 from `busy_rate` on.
  double level() const;

  /// Returns the length that a wait has at the noted load.
  std::chrono::milliseconds shorten(std::chrono::milliseconds full) const;

private:
  struct sample {
    std::uint64_t work = 0;
    clock::time_point time;
  };

  /// The start of the current measurement, which takes at least a second.
  std::optional<sample> start_;
  double rate_ = 0;
};

} // namespace jindou::actors
