#pragma once

#include "messages/chat/history/retention.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace jindou::storage {

/// Divides a rate of removal or erasure into steps. SENDs wait for a step, so
/// steps are small. But each step waits for a disk flush, so a higher rate
/// needs larger ones.
struct work_pace {
  using time_point = std::chrono::steady_clock::time_point;

  /// Rewriting this many bytes of the file counts as one row.
  static constexpr std::size_t bytes_per_row = 512;

  /// Later steps make up for a delay of at most this long, such as a WAL
  /// checkpoint.
  static constexpr std::chrono::milliseconds catch_up_max{20};

  /// Units: rows per second.
  std::uint32_t rate = 1;

  /// Returns the rows that one proposal removes. The maximum is the number of
  /// changed rows at which the applier starts a state checkpoint.
  std::size_t removed_rows() const {
    return std::clamp<std::size_t>(rate / 100, removed_rows_max, 256);
  }

  /// Returns the bytes that one erasure step rewrites. Four pages (32 KiB) add
  /// about 0.2 ms to a disk flush.
  std::size_t erased_bytes() const {
    return std::clamp<std::size_t>(rate * bytes_per_row / 80, 32 << 10,
                                   128 << 10);
  }

  /// Returns when the next step is due. The last one was `due`, has `begun` at
  /// that time or later, and has cost `rows`.
  time_point next(time_point due, time_point begun, std::size_t rows) const {
    return std::max(due, begun - catch_up_max)
           + std::chrono::microseconds{rows * 1'000'000 / rate};
  }
};

} // namespace jindou::storage
