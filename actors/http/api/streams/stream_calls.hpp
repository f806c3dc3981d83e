#pragma once

#include "actors/http/api/json/message_json.hpp"
#include "actors/http/api/node_calls.hpp"

#include <span>
#include <string>

/// Functions with which the message endpoints read and record stream data.
namespace jindou::actors::http {

/// Reads the streams of those `messages` that have the stream flag in their
/// `setting`. Once the result exceeds 16 MiB, the remaining streams are
/// returned without their content.
waiting<result<shown_streams>>
read_streams(http_call& call, const channel_key& channel,
             std::span<const stored_message> messages, bool snapshots = true);

/// Identifies a message that was sent with `is_stream`.
struct stream_origin {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  std::string from_uid;
  message_id id = 0;
};

/// Stores the channel, sender and id of a streamed message, so that later
/// stream events can find it by `client_msg_no` alone. The channel cannot be
/// part of the key: an event may omit the sender, and the stored id of a
/// one-to-one chat depends on the sender.
waiting<result<void>> keep_origin(http_call& call,
                                  const std::string& client_msg_no,
                                  const stream_origin& x);

/// Returns the channel, sender and id of the streamed message that was last
/// stored for `client_msg_no`. The `id` is 0 if there is no such message.
waiting<result<stream_origin>> read_origin(http_call& call,
                                           const std::string& client_msg_no);

} // namespace jindou::actors::http
