#pragma once

#include <cstddef>
#include <cstdint>

namespace jindou::cluster {

/// Limits and measures the rate at which a node receives snapshots.
/// Units: rates in bytes per second, and times in ms.
class copy_rate {
public:
  /// Sets the limit. 0 means no limit.
  void limit(std::uint64_t rate) {
    limit_ = rate;
  }

  /// Returns how many bytes may be requested now, and counts them against the
  /// limit. The result is at most `wanted`. It is 0 if the caller must wait.
  std::size_t take(std::size_t wanted, std::int64_t now);

  /// Records that a request for `taken` bytes has brought `received` bytes.
  void settle(std::size_t taken, std::size_t received, std::int64_t now);

  /// Returns the rate of the last few seconds.
  std::uint64_t measured(std::int64_t now) const;

private:
  std::uint64_t limit_ = 0;
  // The bytes that may be requested at the time `filled_at_`.
  std::int64_t budget_ = 0;
  std::int64_t filled_at_ = 0;
  // The current measuring period, and the rate of the one before it.
  std::int64_t period_start_ = 0;
  std::uint64_t period_bytes_ = 0, last_rate_ = 0;
};

} // namespace jindou::cluster
