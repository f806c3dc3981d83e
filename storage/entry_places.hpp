#pragma once

#include "messages/log/store.hpp"

#include <vector>

namespace jindou::storage {

/// The positions (row ids in the table `log`) of consecutive entries of one
/// Raft log. The applier looks up the positions, and a reader actor reads the
/// rows.
struct entry_places {
  group_id group = 0;
  raft::log_index first = 0;
  std::vector<position> positions = {};
  /// The Raft term of the entry that precedes the log index `first`. If it is
  /// 0, the reader must take the term from the record that is stored at the
  /// position in the field `before`.
  raft::term_t term_before = 0;
  position before = 0;
};

} // namespace jindou::storage
