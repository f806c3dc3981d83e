#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/command.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Requests about the events of messages. Pure.
namespace jindou::actors::http {

/// POST /message/event. The channel is as it was named; sender and message id
/// may be missing.
command::event_put parse_event(json_fields& x);

/// POST /import/events.
std::vector<command::event_put> parse_imported_streams(json_fields& x);

/// A type as it is handled: trimmed and in lower case.
std::string plain_event_type(std::string_view written);

/// POST /message/eventsync.
struct event_sync_request {
  /// The stored channel.
  channel_key channel;
  std::string client_msg_no;
  /// Empty: all.
  std::string key;
  std::uint64_t after = 0;
  std::size_t limit = 0;
  bool with_private = false;
};

event_sync_request parse_event_sync(json_fields& x);

} // namespace jindou::actors::http
