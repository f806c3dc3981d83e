#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/reminders/reminder_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

/// Asks for the rows of all users of a Raft group, in the order of their keys.
struct fetch_reminder_page {
  /// The applier reads this many rows in about a millisecond.
  static constexpr std::size_t rows_max = 250;

  group_id group = 0;
  /// The page begins after this key. An empty uid stands for the beginning.
  std::string after_uid = {};
  channel_key after_channel = {};
  reply_ptr<std::vector<keyed::reminder_row>> answer = {};
};

inline data_owner owner_of(const fetch_reminder_page& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
