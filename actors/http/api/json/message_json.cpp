#include "actors/http/api/json/message_json.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/channel_id.hpp"

namespace jindou::actors::http {

namespace {

std::string header_json(std::uint16_t flags) {
  auto bit = [flags](unsigned which) { return (flags & which) != 0 ? 1U : 0U; };
  return json_object{}
    .number("no_persist", bit(command::append_flags::no_persist))
    .number("red_dot", bit(command::append_flags::red_dot))
    .number("sync_once", bit(command::append_flags::sync_once))
    .end();
}

std::string message_object(const stored_message& x, std::string_view from,
                           std::string_view channel_id, std::uint8_t type,
                           const shown_streams& streams) {
  const auto& body = x.body;
  auto id = std::to_string(body.message_id);
  json_object out;
  out.json("header", header_json(body.flags))
    .number("setting", body.setting)
    .json("message_id", id)
    .text("message_idstr", id)
    .text("client_msg_no", body.client_msg_no);
  if (auto i = streams.find(x.seq); i != streams.end())
    out.members_of(i->second);
  out.number("message_seq", x.seq)
    .text("from_uid", from)
    .text("channel_id", channel_id)
    .number("channel_type", type);
  if (!body.topic.empty())
    out.text("topic", body.topic);
  return out.number("expire", body.expire)
    .number("timestamp", x.time / 1000)
    .base64("payload", body.payload)
    .end();
}

} // namespace

std::string_view shown_channel_id(const channel_key& channel,
                                  std::string_view from_uid) {
  std::string_view id = channel.id;
  if (channel.type != channel_type::person)
    return id;
  auto ends = split_channel_id(id);
  if (!ends)
    return id;
  return ends->second != from_uid || is_command_channel(id) ? ends->second
                                                            : ends->first;
}

json_object channel_json(const channel_key& x) {
  return json_object{}.text("channel_id", x.id).number("channel_type", x.type);
}

std::string message_json(const channel_key& channel, const stored_message& x,
                         const shown_streams& streams) {
  const auto& body = x.body;
  auto from = body.from_uid == well_known::system_uid ? std::string_view{}
                                                      : body.from_uid;
  return message_object(x, from, shown_channel_id(channel, from), channel.type,
                        streams);
}

std::string sent_message_json(const channel_key& as_sent,
                              const stored_message& x) {
  return message_object(x, x.body.from_uid, as_sent.id, as_sent.type, {});
}

} // namespace jindou::actors::http
