#pragma once

#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <deque>

namespace jindou::storage {

/// Saves and loads the duplicate window of one replica in the table `dedupe`.
class dedupe_rows {
public:
  dedupe_rows(dedupe_ring& ring, rep_t rep) : ring_(ring), rep_(rep) {
    // nop
  }

  /// Fills the ring with the records that it had at the state checkpoint
  /// `mark`.
  result<void> load(state_tables& tables, const cut_row& mark);

  /// Adds the ring's new records to the state checkpoint `to`, and deletes the
  /// rows whose records have all left the ring.
  void seal(state_change& to);

private:
  result<void> take(std::uint64_t first, byte_span bytes, const cut_row& mark);
  std::uint64_t begin_row();
  void drop_old(state_change& to);

  dedupe_ring& ring_;
  rep_t rep_;
  // Records with a lower ordinal than this are already part of a state
  // checkpoint.
  std::uint64_t sealed_ = 0;
  // The ordinal of the first record of each `dedupe` row.
  std::deque<std::uint64_t> rows_;
};

} // namespace jindou::storage
