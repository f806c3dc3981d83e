#include "actors/pools/channel/delivery/event_push.hpp"

#include "messages/catalog/command.hpp"
#include "messages/wire/json/json_text.hpp"

namespace jindou::actors {

namespace {

void write_event_fields(const command::event_put& x,
                        const command::applied& done, wire::json_writer& to) {
  to.text("event_key", x.event.key);
  to.number("msg_event_seq", done.changed);
  to.text("stream_status", name_of(done.stream));
  if (is_delta(x.effect))
    to.number("offset", done.text_offset);
  if (!x.event.visibility.empty())
    to.text("visibility", x.event.visibility);
  to.number_text("message_seq", x.owner_seq);
  to.text("event_id", x.event.event_id);
  to.text("event_type", x.event.event_type);
  to.number("timestamp", done.time);
  if (x.effect == event_effect::append)
    to.number("text_offset", done.text_offset);
  if (!x.payload.empty())
    to.json("payload", x.payload);
}

pushed_event stream_event_of(const command::event_put& x,
                             const command::applied& done) {
  stream_event_parts parts{.time = static_cast<std::int64_t>(done.time)};
  byte_vector json;
  wire::json_writer writer{json};
  const auto write_at = [&](std::string_view name, std::string_view value) {
    writer.json(name, value);
    return stream_event_parts::place{json.size() - value.size(), json.size()};
  };
  const auto id = std::to_string(x.message_id);
  writer.text("client_msg_no", x.client_msg_no);
  parts.channel_id = write_at("channel_id", wire::json_string(x.sent_id));
  writer.number("channel_type", x.channel.type);
  writer.text("from_uid", x.from_uid);
  parts.message_id = write_at("message_id", id);
  writer.text("message_idstr", id);
  write_event_fields(x, done, writer);
  writer.close();
  return {.id = x.event.event_id,
          .type = x.event.event_type,
          .timestamp = static_cast<std::int64_t>(x.event.occurred_at),
          .json = std::string{as_text(json)},
          .parts = parts};
}

} // namespace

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
  auto res = std::make_shared<push_content>();
  res->channel = x->channel;
  res->event = std::make_shared<const pushed_event>(stream_event_of(*x, done));
  return res;
}

} // namespace jindou::actors
