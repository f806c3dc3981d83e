#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou::command {

/// Replaces the staff of a ticket. The first staff creates the notes. It needs
/// feature level 8.
/// Errors: `not_found` if the ticket is no stored group, `invalid_argument` if
///         its id is too long, `not_allowed` if an ordinary group has the id of
///         the notes, and `group_erasing` while earlier notes are being erased.
struct staff_put {
  /// The ids of the notes and of their command channel must be valid names too.
  static constexpr std::size_t ticket_bytes_max = 1'000;

  channel_key channel;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{74},
    .level = 8,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::staff_row::staff_max);
  }

  bool operator==(const staff_put&) const = default;
};

} // namespace jindou::command
