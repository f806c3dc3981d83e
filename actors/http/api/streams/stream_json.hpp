#pragma once

#include "actors/http/api/streams/event_requests.hpp"
#include "messages/log/message_event.hpp"

#include <string>
#include <string_view>
#include <vector>

/// The streams of a message as v2 shows them. Pure.
namespace jindou::actors::http {

/// How much of their content a history shows.
enum class stream_detail : unsigned char {
  none,
  /// Only `stream_data`.
  basic,
  full,
};

/// The members that streams add to their message, as an object.
std::string streams_json(std::string_view client_msg_no,
                         const std::vector<stream_state>& all,
                         stream_detail detail);

/// The `data` of /message/eventsync.
std::string event_sync_json(const event_sync_request& request,
                            std::vector<stream_state> all);

} // namespace jindou::actors::http
