#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace jindou::storage {

/// Says how long the queries of push notifications, marks and notices wait
/// before they join the applier's queue (ADR 18). The delay follows the mean
/// wait in that queue, which is short until the node is overloaded. Pure.
class background_delay {
public:
  using clock = std::chrono::steady_clock;

  /// Up to this mean wait, nothing is delayed. A call with 15 queries in a row
  /// then waits for 360 ms in all. With 4 ms, pushes fell behind on a node that
  /// still had a tenth of its core to spare.
  static constexpr std::chrono::milliseconds harmless_wait{24};

  /// The delay for each further millisecond of the mean wait.
  static constexpr int growth = 128;

  /// The limit for the delay and the wait together. A mark needs the rest of
  /// its 5 seconds for its log entry.
  static constexpr std::chrono::milliseconds total_max{2'500};

  /// Counts a query, whether it waits or not.
  void count_query() {
    ++queries_;
  }

  /// Must be called after each change of the queue, and before `delay`.
  void note_queue(std::size_t length, clock::time_point now) {
    waited_ += seconds{now - noted_} * static_cast<double>(length_);
    length_ = length;
    noted_ = now;
    const auto period = seconds{now - begun_}.count();
    if (period < 1)
      return;
    const auto mean
      = waited_ / std::max(static_cast<double>(queries_), rate_min * period);
    mean_ += (mean - mean_) * std::min(1.0, period / smoothing_s);
    waited_ = {};
    queries_ = 0;
    begun_ = now;
  }

  std::chrono::milliseconds delay() const {
    const auto res
      = std::min<seconds>(growth * (mean_ - harmless_wait), total_max - mean_);
    return std::chrono::round<std::chrono::milliseconds>(
      std::max(res, seconds{}));
  }

private:
  using seconds = std::chrono::duration<double>;

  /// Fewer queries in a second count as this many, so that a single long one is
  /// no overload.
  static constexpr double rate_min = 250;

  /// The delay takes effect slowly, so it would oscillate without smoothing.
  static constexpr double smoothing_s = 3;

  clock::time_point begun_;
  clock::time_point noted_;
  std::size_t length_ = 0;
  /// These two count since `begun_`.
  std::size_t queries_ = 0;
  seconds waited_{};
  seconds mean_{};
};

} // namespace jindou::storage
