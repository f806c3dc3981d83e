#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/conversations/alert_tables.hpp"

#include <string>
#include <vector>

/// Makes a group unread for the users to whom it is announced.
namespace jindou::actors {

/// A user who gets the chat unread after the message `read_to`.
struct arriving_reader {
  std::string uid;
  message_seq read_to = 0;
};

/// Writes the conversations, and takes them out of the archive. A user who has
/// written the last message has nothing unread, and gets the mark instead.
waiting<result<void>> put_unread(node_call& call, channel_key group,
                                 std::vector<arriving_reader> all);

/// Makes the chat unread for the users of `all`, and then announces it.
/// Shape: the rows have one group. There are at most
///        `announcements_put::items_max`.
waiting<result<void>> announce(node_call& call,
                               std::vector<keyed::due_alert_row> all);

/// The same for all rows of a group.
waiting<result<void>> announce_due_alerts(node_call& call, channel_key group);

} // namespace jindou::actors
