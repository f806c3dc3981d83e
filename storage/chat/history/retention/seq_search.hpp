#pragma once

#include "storage/state/state_tables.hpp"

#include <cstdint>
#include <optional>

namespace jindou::storage {

/// A row of the log, as the position blocks of its Raft log describe it.
struct logged_row {
  position pos = 0;
  /// The `log_hint` of the message in this row, or 0 if it is unknown.
  std::uint16_t hint = 0;
};

/// Returns the sequence number of the channel's message in a log row. Returns 0
/// if the message is removed, or if the channel's position blocks on disk do
/// not list the row. If the row belongs to a corrupt position block, its hint
/// gives the number. Without a hint, the result is then `std::nullopt`.
/// Shape: the row is an entry of the channel `of`.
result<std::optional<message_seq>> seq_at(state_tables& in, rep_t rep,
                                          const channel& of, logged_row row);

} // namespace jindou::storage
