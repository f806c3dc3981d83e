#pragma once

#include "actors/node_api/node_call.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/log/changes/chat_change.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/pools/push.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace jindou::actors {

/// What notices need from the rest of the node. Any thread may use it.
struct notice_ports {
  std::shared_ptr<const session_table> sessions;
  metrics_ptr stats;
  std::function<message_id()> next_id;
  /// Units: ms since 1970.
  std::function<std::int64_t()> now_ms;
  /// Gives a push with its receivers to a pusher.
  std::function<void(const push_delivery_ptr&)> push;
  /// Gives a `remote_push` to its channel actor, which knows the readers.
  std::function<void(const channel_delivery_ptr&)> push_to_readers;
  /// True if `client-api.history` is `since-join`.
  bool since_join = false;
  /// True if users can manage their deny lists, which needs `moderation.on`.
  bool has_blocks = false;
  /// True if `client-api.member-lists-on` is off.
  bool hides_members = false;
  /// True if the allow list of a user decides who may write to that user.
  bool has_allow_lists = false;
  /// More appliers can read for more notices at a time.
  std::size_t appliers = 1;
  /// Sends the encoded `watcher_counts` of this node to all other nodes.
  std::function<void(byte_vector)> share_counts = [](const byte_vector&) {};
};

/// True for the changes of marks and reactions. `send_notices` reads for many
/// of them at once.
inline bool is_frequent(const chat_change& x) {
  return x.what == chat_change::kind::reading
         || x.what == chat_change::kind::reactions
         || x.what == chat_change::kind::receipts;
}

/// Sends the notices of changes to the connections of this node whose users may
/// read the chats now. If a read fails, its notice is lost and counted.
waiting<void> send_notices(node_call& call, const notice_ports& to,
                           std::vector<chat_change> all);

} // namespace jindou::actors
