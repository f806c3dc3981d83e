#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Parses the requests for the stream events of messages. Pure.
namespace jindou::actors::http {

/// Parses the body of POST /message/event. The channel id is not yet converted
/// to the stored id. The sender and the message id may be missing.
command::event_put parse_event(json_fields& x);

/// Parses the body of POST /import/events.
std::vector<command::event_put> parse_imported_streams(json_fields& x);

/// Returns the normalized form of an event type: trimmed and in lower case.
std::string plain_event_type(std::string_view written);

/// Says why `x` is none of the seven events of a stream. It is empty otherwise.
std::string_view stream_event_fault(const stream_state& x);

/// Lets the parsed event `x` be applied by the rule `events_are_idempotent`.
void make_idempotent(command::event_put& x);

/// The body of POST /message/eventsync.
struct event_sync_request {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  std::string client_msg_no;
  /// The event key to return. Empty means all keys.
  std::string key;
  std::uint64_t after = 0;
  std::size_t limit = 0;
  bool with_private = false;
  /// Chooses among senders that have used the same number. It can be empty.
  std::string from_uid = {};
};

event_sync_request parse_event_sync(json_fields& x);

} // namespace jindou::actors::http
