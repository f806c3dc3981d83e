#pragma once

#include "storage/backup/base/copy_queue.hpp"
#include "storage/log/log_store.hpp"

#include <chrono>
#include <optional>

namespace jindou::storage {

/// Copies the store for a backup in small steps, between the flushes of the log
/// writer. So a flush can be late by one step, but not by a whole copy. A step
/// grows with the writes before it, so a copy ends under any load.
class store_copier {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// The pause between two steps.
  static constexpr std::chrono::milliseconds interval{2};

  /// True while a copy runs.
  bool active() const {
    return order_ != nullptr;
  }

  /// Begins the next copy of `queue` if none runs, and copies a few pages if a
  /// step is due. Returns true if the caller must call again after `interval`.
  bool step(log_store& store, copy_queue& queue, time_point now);

  /// Ends the running copy, if there is one, with an error.
  void cancel(const char* why);

private:
  void finish(result<void> how);

  copy_order_ptr order_;
  std::optional<page_copy> copy_;
  time_point next_step_{};
  /// `log_store::pages_written` at the last step.
  std::uint32_t written_ = 0;
};

} // namespace jindou::storage
