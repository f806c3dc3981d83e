#include "actors/pools/channel/delivery/event_push.hpp"

#include "messages/catalog/command.hpp"
#include "messages/wire/json/json_text.hpp"

namespace jindou::actors {

std::shared_ptr<push_content>
event_push(byte_span record, const command::applied& done, dialect speaks) {
  auto any = command::decode(record);
  auto* x = any ? std::get_if<command::event_put>(&*any) : nullptr;
  if (x == nullptr || done.error != errc::none
      || x->effect == event_effect::restore)
    return nullptr;
  const auto is_empty
    = x->effect == event_effect::append && x->event.text.empty();
  if (!has_rule(speaks, dialect_rule::every_event_is_pushed)
      && (is_empty || is_private(x->event.visibility)))
    return nullptr;
  byte_vector json;
  wire::json_writer writer{json};
  writer.text("client_msg_no", x->client_msg_no);
  writer.text("channel_id", x->sent_id);
  writer.number("channel_type", x->channel.type);
  writer.text("from_uid", x->from_uid);
  writer.number("message_id", x->message_id);
  writer.text("message_idstr", std::to_string(x->message_id));
  writer.text("event_key", x->event.key);
  writer.number("msg_event_seq", done.changed);
  writer.text("stream_status", name_of(done.stream));
  if (is_delta(x->effect))
    writer.number("offset", done.text_offset);
  if (!x->event.visibility.empty())
    writer.text("visibility", x->event.visibility);
  if (!x->payload.empty())
    writer.json("payload", x->payload);
  writer.close();
  auto res = std::make_shared<push_content>();
  res->channel = x->channel;
  res->event = std::make_shared<const pushed_event>(
    pushed_event{x->event.event_id, x->event.event_type,
                 static_cast<std::int64_t>(x->event.occurred_at),
                 std::string{as_text(json)}});
  return res;
}

} // namespace jindou::actors
