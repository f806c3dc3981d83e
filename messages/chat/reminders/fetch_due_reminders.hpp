#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/reminders/reminder_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou {

struct due_reminders {
  /// The earliest is first. They need not be due yet.
  std::vector<keyed::reminder_due_row> rows = {};
  /// The last log index that this node had applied in the group.
  std::uint64_t applied = 0;
};

/// Asks for the chats that the leader of a Raft group must check next.
struct fetch_due_reminders {
  /// The applier reads this many rows in less than a millisecond.
  static constexpr std::size_t rows_max = 250;

  group_id group = 0;
  /// The response ends with the first row that is due later.
  /// Units: ms since 1970.
  std::uint64_t until_ms = 0;
  reply_ptr<due_reminders> answer = {};
};

inline data_owner owner_of(const fetch_due_reminders& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
