#pragma once

#include "actors/http/api/json/message_json.hpp"
#include "actors/http/api/node_calls.hpp"

#include <span>
#include <string>

/// What the calls about messages need of their streams.
namespace jindou::actors::http {

/// Reads the streams of those messages that are marked as having some.
/// Shape: beyond 16 MiB they are shown without their content.
waiting<result<shown_streams>>
read_streams(http_call& call, const channel_key& channel,
             std::span<const stored_message> messages, bool snapshots = true);

/// A message that was sent with `is_stream`.
struct stream_origin {
  /// The stored channel.
  channel_key channel;
  std::string from_uid;
  message_id id = 0;
};

/// Keeps it under its number alone: an event may leave out the sender, and
/// without that one a chat of two has no name.
waiting<result<void>> keep_origin(http_call& call,
                                  const std::string& client_msg_no,
                                  const stream_origin& x);

/// Reads the last one of that number; its id is 0 if there is none.
waiting<result<stream_origin>> read_origin(http_call& call,
                                           const std::string& client_msg_no);

} // namespace jindou::actors::http
