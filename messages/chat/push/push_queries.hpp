#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/push/push_commands.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// The queries for push registrations that `fetch_rows` cannot make.
namespace jindou {

/// Selects the Raft group that knows to whom a token belongs.
inline data_owner owner_of_push_id(std::string_view id) {
  return data_owner::user(id);
}

/// Asks who has registered a token last. The uid is empty if nobody has.
struct fetch_push_owner {
  std::string id;
  reply_ptr<keyed::push_owner_row> answer;
};

/// Where a scan of the registrations and owners of one Raft group continues.
/// Empty names stand for the beginning.
struct push_scan_cursor {
  std::string uid = {};
  std::string registration_id = {};
  std::string owner_id = {};
};

struct old_push_rows {
  std::vector<command::push_drop> drops;
  push_scan_cursor next;
  /// The providers of the registrations that stay.
  std::set<push_provider> providers;
};

/// Looks at the next rows of both tables, and returns the commands that delete
/// those from `until` or before. After its last row, a table begins again.
struct fetch_old_push_rows {
  /// The applier reads this many rows of each table in about a millisecond.
  static constexpr std::size_t rows_max = 250;

  group_id group = 0;
  push_scan_cursor from;
  /// Units: ms since 1970.
  std::uint64_t until = 0;
  reply_ptr<old_push_rows> answer;
};

inline data_owner owner_of(const fetch_push_owner& x) {
  return owner_of_push_id(x.id);
}

inline data_owner owner_of(const fetch_old_push_rows& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
