#pragma once

#include "actors/chat/streams/api/event_requests.hpp"
#include "messages/chat/streams/message_event.hpp"

#include <string>
#include <string_view>
#include <vector>

/// Formats the streams of a message as JSON in the format of v2. Pure.
namespace jindou::actors::http {

/// How much of the content of streams a history response includes.
enum class stream_detail : unsigned char {
  none,
  /// The response includes the field `stream_data`, but not the snapshots of
  /// the streams.
  basic,
  full,
};

/// Returns the extra JSON fields of a streamed message, as one JSON object.
/// `all` holds the streams of that message.
std::string streams_json(std::string_view client_msg_no,
                         const std::vector<stream_state>& all,
                         stream_detail detail);

/// Returns the `data` member of a /message/eventsync response.
std::string event_sync_json(const event_sync_request& request,
                            std::vector<stream_state> all);

} // namespace jindou::actors::http
