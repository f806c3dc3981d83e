#pragma once

#include "storage/sqlite.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace jindou::storage {

/// Decides from the length of the write-ahead log (WAL) when a WAL checkpoint
/// is due. A WAL checkpoint copies the WAL into the main database file.
/// Units: pages.
class wal_checkpoint_plan {
public:
  /// A passive WAL checkpoint is due when the WAL has `step` pages. At
  /// `long_log` pages, the WAL checkpoint truncates the WAL and waits for the
  /// readers that prevent this.
  wal_checkpoint_plan(std::uint32_t step, std::uint32_t long_log)
      : step_(step), long_(std::max(long_log, 2 * step)) {
    // nop
  }

  /// Returns the kind of WAL checkpoint that is due for a WAL of `pages` pages,
  /// if any. The next one is due only after the WAL has grown further or
  /// restarted. So a WAL checkpoint that a reader blocks is not retried after
  /// every flush.
  std::optional<checkpoint_mode> take(std::uint32_t pages) {
    auto before = std::exchange(before_, pages);
    // The WAL has restarted. If it was long, its file is still large, so the
    // next WAL checkpoint truncates it.
    if (pages < before) {
      due_ = step_;
      wait_due_ = before >= long_ ? step_ : long_;
    }
    if (pages < due_)
      return std::nullopt;
    due_ = pages + step_ / 4;
    if (pages < wait_due_)
      return checkpoint_mode::passive;
    wait_due_ = 2 * pages;
    return checkpoint_mode::truncate;
  }

private:
  std::uint32_t step_;
  std::uint32_t long_;
  std::uint32_t due_ = step_;
  std::uint32_t wait_due_ = long_;
  std::uint32_t before_ = 0;
};

} // namespace jindou::storage
