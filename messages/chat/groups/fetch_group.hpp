#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/users/profile_row.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou {

/// A group at one moment. All lists are sorted by uid.
struct group_state {
  /// The facts without a user.
  member_facts facts = {};
  keyed::profile_row profile = {};
  /// A label list; see `messages/chat/groups/labels.hpp`.
  std::string labels = {};
  /// One page of the members, and those that the query names.
  std::vector<std::string> members = {};
  /// The last uid of that page if more members follow, and otherwise "".
  std::string page_end = {};
  std::string owner = {};
  std::vector<std::string> admins = {};
  std::vector<std::string> observers = {};
  std::vector<std::string> staff = {};
  /// That of the `group_version_row`, or 0. Notes have that of their ticket.
  std::uint64_t stored_version = 0;
  /// True if the group has a `due_alert_row`.
  bool has_due_alerts = false;
};

/// Asks for a whole group, with the members whose uids sort after `after`.
struct fetch_group {
  /// The applier reads this many members in about a millisecond.
  static constexpr std::size_t members_max = 1'000;

  channel_key channel;
  std::string after = {};
  /// The response also has the members among these users.
  /// Shape: at most about `members_max`.
  std::vector<std::string> named = {};
  reply_ptr<group_state> answer = {};
};

} // namespace jindou
