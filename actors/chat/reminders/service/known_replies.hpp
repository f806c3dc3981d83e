#pragma once

#include "actors/chat/push/service/push_rules.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/chat/threads/thread_queries.hpp"

#include <cstdint>
#include <map>

namespace jindou::actors::reminders {

/// Remembers for a short time whom each reply reaches. The check of each member
/// asks for the same replies, and the store reads up to 100 records for one.
class known_replies {
public:
  /// Like `device_push::add_reply_receivers`.
  waiting<void> complete(node_call& call, device_push::arrival& x,
                         std::int64_t now_ms);

private:
  std::map<message_id, reply_receivers> all_;
  /// When `all_` was last emptied. Units: ms since 1970.
  std::int64_t since_ms_ = 0;
};

} // namespace jindou::actors::reminders
