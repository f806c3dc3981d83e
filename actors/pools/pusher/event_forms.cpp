#include "actors/pools/pusher/event_forms.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/dialects.hpp"
#include "messages/wire/json/json_text.hpp"

namespace jindou::actors {

wire::event_frame stream_event_for(const push_content& x,
                                   std::string_view receiver, bool v3_forms,
                                   std::string& buffer) {
  const auto reads = v3_forms ? dialect::v3 : dialect::jindou;
  const auto& event = *x.event;
  const auto& parts = *event.parts;
  wire::event_frame res{{}, event.id, event.type, event.timestamp, event.json};
  if (has_rule(reads, dialect_rule::event_has_node_time))
    res.timestamp = parts.time;
  const auto quotes = has_rule(reads, dialect_rule::event_message_id_is_text);
  const auto peer = has_rule(reads, dialect_rule::channel_id_is_peer)
                      ? peer_channel_id(x.channel, receiver)
                      : std::string{};
  if (!quotes && peer.empty())
    return res;
  buffer = event.json;
  // The last place comes first, so that the others stay where they are.
  if (quotes) {
    buffer.insert(parts.message_id.end, 1, '"');
    buffer.insert(parts.message_id.begin, 1, '"');
  }
  if (const auto [begin, end] = parts.channel_id; !peer.empty())
    buffer.replace(begin, end - begin, wire::json_string(peer));
  res.data = buffer;
  return res;
}

} // namespace jindou::actors
