#pragma once

#include "storage/sqlite.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace jindou::storage {

/// Says when the write-ahead log is to be moved into the main file, from how
/// long it is. Units: pages.
class wal_checkpoint_plan {
public:
  /// `step` makes a checkpoint due, `long_log` one that waits for the readers
  /// which keep the log from beginning anew.
  wal_checkpoint_plan(std::uint32_t step, std::uint32_t long_log)
      : step_(step), long_(std::max(long_log, 2 * step)) {
    // nop
  }

  /// What is due now; the next one a while later, whatever becomes of it: one
  /// that is held up by a reader is not tried again after every flush.
  std::optional<checkpoint_mode> take(std::uint32_t pages) {
    auto before = std::exchange(before_, pages);
    if (pages < before) { // the log began anew; a long one has kept its file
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
