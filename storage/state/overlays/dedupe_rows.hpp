#pragma once

#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <deque>

namespace jindou::storage {

/// Lets duplicate detection survive a restart. A replica keeps the hashes of
/// its recent messages in a ring buffer, and this class saves and loads that
/// buffer in the table `dedupe`.
class dedupe_rows {
public:
  dedupe_rows(dedupe_ring& ring, rep_t rep) : ring_(ring), rep_(rep) {
    // nop
  }

  /// Restores the ring buffer of recent message hashes from the table, as it
  /// was at the state checkpoint `mark`.
  result<void> load(state_tables& tables, const cut_row& mark);

  /// Adds the unsaved message hashes to the state checkpoint `to`. Also deletes
  /// the table rows whose hashes have all left the ring buffer.
  void seal(state_change& to);

private:
  result<void> take(std::uint64_t first, byte_span bytes, const cut_row& mark);
  std::uint64_t begin_row();
  void drop_old(state_change& to);

  dedupe_ring& ring_;
  rep_t rep_;
  // The serial number of the first record in the ring buffer that no state
  // checkpoint has saved yet.
  std::uint64_t sealed_ = 0;
  // For each row of the table `dedupe`, the serial number of its first record.
  std::deque<std::uint64_t> rows_;
};

} // namespace jindou::storage
