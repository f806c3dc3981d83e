#pragma once

#include "actors/chat/push/service/push_rules.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/log/queries/log_page.hpp"

#include <cstdint>
#include <span>
#include <vector>

/// Turns the announcements of `messages/chat/conversations/alert_tables.hpp`
/// into arrivals.
namespace jindou::actors::device_push {

/// Says when an earlier period of alerts has covered a message, so that it is
/// not announced again. By default, each period has. Units: ms.
struct repeat_rule {
  /// The period has lasted this long after the message.
  std::int64_t delay_ms = 0;
  /// For this long, the feed itself knows what it has reported.
  std::int64_t remembered_ms = 0;
};

/// Returns at most one arrival for each user. It has an unread message of a
/// person if there is one, and no hold.
/// Shape: `all` has the announcements of one log entry.
/// Errors: those of a read of the group's history.
waiting<result<std::vector<arrival>>>
read_announced(node_call& call, std::span<const logged_announcement> all,
               repeat_rule rule);

} // namespace jindou::actors::device_push
