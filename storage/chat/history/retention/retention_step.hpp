#pragma once

#include "messages/catalog/command.hpp"
#include "storage/chat/history/retention/stored_history.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::storage {

/// The inputs from which a leader makes its retention decisions.
struct retention_terms {
  /// The current time in ms since 1970. It is 0 if the clock may be wrong, and
  /// no message is then hidden or removed because of its age or its `expire`.
  std::uint64_t now = 0;
  /// The log index that every member has applied. 0 while a member is
  /// unreachable.
  raft::log_index held_by_all = 0;
  /// The policy for a channel when neither the channel nor its type has one.
  retention_policy by_default = {};
  /// True if all messages are removed when their own `expire` time has passed.
  /// Those with `detail_flags::expires` always are.
  bool expire = false;
  /// Like `held_by_all`, but with a shorter wait for an absent member. It
  /// applies while the log is not trimmed up to the deletion mark.
  raft::log_index held_by_present = 0;
  /// The work at which a step ends.
  std::size_t step_rows = removed_rows_max;
};

/// The commands collected for one retention proposal, and the number of rows
/// that they change or that were read to find them.
struct retention_step {
  /// This many row reads cost about as much as deleting one row.
  static constexpr std::size_t reads_per_row = 16;

  std::vector<command::any> commands;
  std::size_t rows = 0;
  std::size_t reads = 0;
  std::size_t work_max = removed_rows_max;

  /// Returns the cost of the step as an equivalent number of deleted rows.
  std::size_t work() const {
    return rows + reads / reads_per_row;
  }

  bool full() const {
    return work() >= work_max;
  }
};

} // namespace jindou::storage
