#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/chat/invites/invite_tables.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou {

struct invite_view {
  /// The facts of the group and of the user.
  member_facts facts = {};
  /// The links that have not ended, sorted by their secrets.
  std::vector<keyed::invite_row> links = {};
  /// The requests that wait, sorted by uid. If the query names a user, it has
  /// only the request of that user.
  std::vector<keyed::join_request_row> requests = {};
  /// The user was removed or declined, so no link lets them in.
  bool is_barred = false;
};

/// Asks for the invitation links of a group, and the requests to join it.
struct fetch_invites {
  channel_key channel;
  /// The user who wants to join, or "".
  std::string uid = {};
  /// Units: ms since 1970.
  std::uint64_t now = 0;
  reply_ptr<invite_view> answer = {};
};

} // namespace jindou
