#pragma once

#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <deque>

namespace jindou::storage {

/// Keeps the duplicate window of one replica in rows of `dedupe`.
class dedupe_rows {
public:
  dedupe_rows(dedupe_ring& ring, rep_t rep) : ring_(ring), rep_(rep) {
    // nop
  }

  /// Fills the ring as it was at that cut.
  result<void> load(state_tables& tables, const cut_row& mark);

  /// Writes what is new in the ring and drops rows that have left it.
  void seal(state_change& to);

private:
  result<void> take(std::uint64_t first, byte_span bytes, const cut_row& mark);
  std::uint64_t begin_row();
  void drop_old(state_change& to);

  dedupe_ring& ring_;
  rep_t rep_;
  std::uint64_t sealed_ = 0;       // ordinals below are in rows
  std::deque<std::uint64_t> rows_; // first ordinal of each
};

} // namespace jindou::storage
