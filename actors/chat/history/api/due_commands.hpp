#pragma once

#include "messages/chat/history/command_tables.hpp"
#include "messages/pools/history.hpp"

#include <cstdint>
#include <vector>

namespace jindou::actors::http {

/// Decides which commands of one channel are due for one user: those from the
/// time of a membership, until the user acknowledges them. Pure.
struct due_commands {
  /// The result of the read rule. It counts only if `periods` is empty.
  bool may_read = false;
  /// Oldest first. A user who has never left has none.
  std::vector<keyed::membership_row> periods = {};
  std::vector<keyed::acknowledged_row> acknowledged = {};

  /// False if no command can be due.
  bool has_any() const {
    return may_read || !periods.empty();
  }

  bool has_left() const {
    return !periods.empty() && periods.back().has_ended();
  }

  /// True if the user has left before `x`, and has not returned.
  bool is_after_end(const stored_message& x) const;

  /// Shape: `x` is above the user's read position.
  bool contains(const stored_message& x) const;
};

} // namespace jindou::actors::http
