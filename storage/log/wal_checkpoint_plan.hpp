#pragma once

#include "storage/sqlite/sqlite.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace jindou::storage {

/// Decides from the length of the write-ahead log (WAL) when a WAL checkpoint
/// is due. A WAL checkpoint copies the WAL into the main database file.
///
/// The WAL restarts by itself only at a moment without readers, which a node
/// with several busy appliers rarely has. The file then grows with each flush,
/// and each sync must also write its new size and its new blocks.
/// Units: pages.
class wal_checkpoint_plan {
public:
  /// A WAL checkpoint waits for readers when the WAL has this many steps.
  static constexpr std::uint32_t restart_steps = 4;

  /// A passive WAL checkpoint is due when the WAL has `step` pages. At
  /// `long_log` pages, the WAL checkpoint also truncates the file.
  wal_checkpoint_plan(std::uint32_t step, std::uint32_t long_log)
      : step_(step), long_(std::max(long_log, 2 * step)) {
    // nop
  }

  /// Returns the kind of WAL checkpoint that is due for a WAL of `pages` pages,
  /// if any. The next one is due only after the WAL has grown further or
  /// restarted. So a WAL checkpoint that a reader blocks is not retried after
  /// every flush, and a long reader causes a wait only when the WAL has
  /// doubled.
  std::optional<checkpoint_mode> take(std::uint32_t pages) {
    auto before = std::exchange(before_, pages);
    // The WAL has restarted. If it was long, its file is still large, so the
    // next WAL checkpoint truncates it.
    if (pages < before) {
      due_ = step_;
      restart_due_ = restart_steps * step_;
      truncate_due_ = before >= long_ ? step_ : long_;
    }
    if (pages < due_)
      return std::nullopt;
    // Each attempt copies the busiest pages again, so they become rarer.
    due_ = pages + std::clamp(pages - step_, step_ / 4, step_);
    if (pages < std::min(restart_due_, truncate_due_))
      return checkpoint_mode::passive;
    restart_due_ = 2 * pages;
    if (pages < truncate_due_)
      return checkpoint_mode::restart;
    truncate_due_ = 2 * pages;
    return checkpoint_mode::truncate;
  }

private:
  std::uint32_t step_;
  std::uint32_t long_;
  std::uint32_t due_ = step_;
  std::uint32_t restart_due_ = restart_steps * step_;
  std::uint32_t truncate_due_ = long_;
  std::uint32_t before_ = 0;
};

} // namespace jindou::storage
