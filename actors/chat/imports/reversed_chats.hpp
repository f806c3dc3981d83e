#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/log/queries/repair_query.hpp"

/// Brings back the one-to-one chats that an earlier release has imported with
/// their two uids in the wrong order.
namespace jindou::actors {

enum class chat_return : std::uint8_t {
  /// The right chat has all messages, with their sequence numbers.
  in_place,
  /// They follow the messages that the right chat had, whose numbers stay.
  appended,
  /// The right chat was purged, or retention has begun to remove its messages.
  /// So the older ones must not return either.
  not_wanted,
  /// A message is corrupt or too large, so the wrong chat stays.
  incomplete,
};

/// Copies the messages and conversations of `reversed` to the right id, and
/// purges it. It can be interrupted at any point, and run on two nodes at once.
waiting<result<chat_return>> return_reversed_chat(node_call& call,
                                                  channel_key reversed);

} // namespace jindou::actors
