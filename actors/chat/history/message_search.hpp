#pragma once

#include "actors/chat/history/message_query.hpp"
#include "actors/node_api/node_call.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors {

/// Finds messages in a channel without an index. A message id is found by
/// binary search. A `client_msg_no` is found through a 16-bit hash that is
/// stored with the position of each message. The reader actors load the
/// records, so the applier never waits for the disk.
/// Shape: the result lists the matches for sequence numbers, then for ids, then
/// for client message numbers, each in request order. If several messages have
/// the same `client_msg_no`, the newest is returned. Missing and corrupt
/// messages are omitted.
/// Errors: `too_large` if the result exceeds `limits::history_bytes_max`.
waiting<result<std::vector<stored_message>>>
find_messages(node_call& call, const message_query& wanted);

using message_filter = std::function<bool(const stored_message&)>;

/// Returns the newest message that has `client_msg_no` and that `fits` accepts.
waiting<result<std::optional<stored_message>>>
find_by_number(node_call& call, channel_key channel, std::string client_msg_no,
               message_filter fits);

/// Returns the id of that message, or 0.
waiting<result<message_id>> find_id_by_number(node_call& call,
                                              channel_key channel,
                                              std::string client_msg_no,
                                              message_filter fits);

} // namespace jindou::actors
