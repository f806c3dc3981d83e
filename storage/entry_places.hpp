#pragma once

#include "messages/log/store.hpp"

#include <vector>

namespace jindou::storage {

/// Where consecutive entries of one log lie: the applier knows, a reader reads.
struct entry_places {
  group_id group = 0;
  raft::log_index first = 0;
  std::vector<position> positions = {};
  /// Of the entry in front of `first`; 0: only its record at `before` says it.
  raft::term_t term_before = 0;
  position before = 0;
};

} // namespace jindou::storage
