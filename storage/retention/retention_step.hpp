#pragma once

#include "messages/log/command.hpp"
#include "storage/retention/stored_history.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::storage {

/// What a leader goes by.
struct retention_terms {
  /// Units: ms since 1970.
  std::uint64_t now = 0;
  /// Every member has applied the log up to here; 0 while one is away.
  raft::log_index held_by_all = 0;
  /// For channels that have no policy, nor their types.
  retention_policy by_default = {};
  /// Whether the `expire` of a message counts.
  bool expire = false;
};

/// One proposal in the making, and the work that it stands for.
struct retention_step {
  /// Reading a row takes about this part of deleting one.
  static constexpr std::size_t reads_per_row = 16;

  std::vector<command::any> commands;
  std::size_t rows = 0;
  std::size_t reads = 0;

  /// Units: rows.
  std::size_t work() const {
    return rows + reads / reads_per_row;
  }

  bool full() const {
    return work() >= removed_rows_max;
  }
};

} // namespace jindou::storage
