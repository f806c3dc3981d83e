#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <string>
#include <vector>

/// The queries for user groups that need more than one range of a feature
/// table.
namespace jindou {

/// Asks about a channel and the place of `uid` in it. `uid` may be empty. The
/// deny list of the channel (uid, person) has those whom that user has blocked.
struct fetch_member_facts {
  channel_key channel;
  std::string uid;
  reply_ptr<member_facts> answer;
};

/// A member who could succeed the owner of a group.
struct successor_candidate {
  std::string uid;
  /// The member is on the group's deny list.
  bool denied = false;
};

/// Asks for the members of a group in the order of succession: first the
/// administrators, then by the time of the join, then by uid. Those on the deny
/// list come last. The response is empty below feature level 4, and for a group
/// without succession.
struct fetch_successors {
  /// Twice as many as users can put into a group.
  static constexpr std::size_t members_max = 1'000;

  channel_key channel;
  reply_ptr<std::vector<successor_candidate>> answer;
};

/// An event for the webhook `channel.changed`.
struct channel_event {
  /// What all rows of the event have in common.
  keyed::channel_event_row head;
  std::vector<std::string> uids = {};
};

/// The members mean the same as in `revision_page`.
struct channel_event_page {
  std::vector<channel_event> events;
  change_number passed = 0;
  change_number latest = 0;
};

/// Asks for the first `limit` events of a Raft group after a change number. The
/// page is shorter if the events name many users.
struct fetch_channel_events {
  group_id group = 0;
  change_number after = 0;
  std::size_t limit = 0;
  reply_ptr<channel_event_page> answer;
};

} // namespace jindou
