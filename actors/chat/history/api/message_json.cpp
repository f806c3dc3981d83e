#include "actors/chat/history/api/message_json.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/dialects.hpp"

namespace jindou::actors::http {

namespace {

std::string header_json(std::uint16_t flags) {
  auto bit = [flags](unsigned which) { return (flags & which) != 0 ? 1U : 0U; };
  json_object res;
  res.number("no_persist", bit(command::append_flags::no_persist))
    .number("red_dot", bit(command::append_flags::red_dot))
    .number("sync_once", bit(command::append_flags::sync_once));
  if ((flags & command::append_flags::keeps_unread) != 0)
    res.number("keep_unread", 1);
  return res.end();
}

/// What differs between the forms of a message.
struct message_form {
  std::string_view from;
  std::string_view channel_id;
  std::uint8_t channel_type = 0;
  id_form ids = id_form::number;
  bool seq_as_text = false;
  /// The mobile SDKs store a message under its client message number, and a
  /// tombstone has lost that number. If true, it gets one from its id.
  bool numbers_tombstones = false;
  /// In the update feed, a reply that has only lost a quote has version 0.
  bool names_version_0 = false;
};

void add_revision_fields(const stored_message& x, json_object& to) {
  to.text("version", std::to_string(x.version));
  if (x.deleted)
    to.number("is_deleted", 1).number("deleted_at_ms", x.updated);
  else
    to.number("updated_at_ms", x.updated);
}

std::string message_object(const stored_message& x, const message_form& form,
                           const shown_streams& streams) {
  const auto& body = x.body;
  auto seq = std::to_string(x.seq);
  json_object out;
  out.json("header", header_json(body.flags)).number("setting", body.setting);
  add_message_id(out, body.message_id, form.ids);
  if (x.deleted && form.numbers_tombstones)
    out.text("client_msg_no", "deleted-" + std::to_string(body.message_id));
  else
    out.text("client_msg_no", body.client_msg_no);
  if (auto i = streams.find(x.seq); i != streams.end())
    out.members_of(i->second);
  out.json("message_seq", form.seq_as_text ? json_text(seq) : seq)
    .text("from_uid", form.from)
    .text("channel_id", form.channel_id)
    .number("channel_type", form.channel_type);
  add_notes_of(out, form.channel_type, form.channel_id);
  if (!body.topic.empty())
    out.text("topic", body.topic);
  out.number("expire", body.expire)
    .number("timestamp", x.time / 1000)
    .base64("payload", body.payload);
  if (x.version != 0)
    add_revision_fields(x, out);
  else if (form.names_version_0)
    out.text("version", "0");
  return out.end();
}

} // namespace

void add_shown_members(shown_streams& to, message_seq seq, std::string object) {
  auto& shown = to[seq];
  if (!shown.empty()) {
    object.back() = ',';
    object.append(shown, 1);
  }
  shown = std::move(object);
}

std::string_view shown_sender(const stored_message& x) {
  return x.body.from_uid == well_known::system_uid ? std::string_view{}
                                                   : x.body.from_uid;
}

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

void add_message_id(json_object& to, message_id id, id_form form) {
  const auto digits = std::to_string(id);
  if (form == id_form::text)
    to.text("message_id", digits);
  else
    to.json("message_id", digits);
  to.text("message_idstr", digits);
}

json_object channel_json(const channel_key& x) {
  return json_object{}.text("channel_id", x.id).number("channel_type", x.type);
}

std::string message_json(const channel_key& channel, const stored_message& x,
                         const shown_streams& streams, std::string_view reader,
                         id_form ids) {
  auto from = ids == id_form::v3 ? x.body.from_uid : shown_sender(x);
  auto peer = peer_channel_id(channel, reader);
  auto id = peer.empty() ? shown_channel_id(channel, from) : peer;
  message_form form{from, id, channel.type, ids};
  form.numbers_tombstones = ids == id_form::text; // Only in the client API.
  return message_object(x, form, streams);
}

std::string notified_json(const channel_key& channel, const stored_message& x,
                          press_verdict verdict, const option_values& options) {
  shown_streams more;
  if (verdict != press_verdict::no_card)
    more[x.seq]
      = json_object{}.text("press_verdict", name_of_verdict(verdict)).end();
  const auto from = has_rule(options, dialect_rule::system_sender_is_named)
                      ? x.body.from_uid
                      : shown_sender(x);
  const auto id = has_rule(options, dialect_rule::webhook_has_stored_id)
                    ? std::string_view{channel.id}
                    : shown_channel_id(channel, from);
  return message_object(x, {from, id, channel.type}, more);
}

std::string feed_row_json(const channel_key& named, const stored_message& x) {
  return message_object(
    x,
    {shown_sender(x), named.id, named.type, id_form::text, true, false, true},
    {});
}

std::string sent_message_json(const channel_key& as_sent,
                              const stored_message& x) {
  return message_object(x, {x.body.from_uid, as_sent.id, as_sent.type}, {});
}

} // namespace jindou::actors::http
