#pragma once

#include "messages/chat/reminders/reminder_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <vector>

namespace jindou::command {

/// Writes all of `rows`, or none. A row whose `due_ms` is 0 is deleted. The
/// leaders of two Raft groups change the same rows, so each row must have the
/// `version` that is stored.
/// Errors: `version_conflict`, `too_large` beyond a limit of the table, and
/// `not_allowed` for a new row of a user whose erasure is running.
struct reminders_put {
  static constexpr std::size_t rows_max = 100;

  std::vector<keyed::reminder_row> rows;
  bool ignores_versions = false;

  static constexpr traits declared{
    .code = op{65},
    .level = 6,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.items(x.rows, rows_max).flag(x.ignores_versions);
  }

  bool operator==(const reminders_put&) const = default;
};

} // namespace jindou::command
