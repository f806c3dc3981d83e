#include "actors/chat/reminders/service/reminder_body.hpp"

#include "actors/chat/push/service/push_content.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <functional>
#include <span>

namespace jindou::actors::reminders {

namespace {

/// The short form of a chat keeps an `extra` of the size of a `text`.
constexpr std::size_t short_extra_bytes_max = 512;

std::string json_of_unread(const unread_message& x, bool with_payload) {
  wire::json_object res;
  res.number("message_id", x.id)
    .text("message_idstr", std::to_string(x.id))
    .number("message_seq", x.note.seq)
    .text("from_uid", x.from_uid == well_known::system_uid ? "" : x.from_uid)
    .text("from_name", x.from_name)
    .number("timestamp", x.stored_ms / 1'000)
    .number("mentioned", x.note.urgency > 0 ? 1 : 0)
    .text("text", x.text);
  if (x.plain_text != x.text)
    res.text("plain_text", x.plain_text);
  if (with_payload && x.payload)
    res.base64("payload", *x.payload);
  return res.end();
}

std::string json_of_chat(const unread_chat& x, const std::string& uid,
                         bool is_full) {
  const auto is_mentioned = std::ranges::any_of(
    x.messages, [](const auto& one) { return one.note.urgency > 0; });
  const auto count
    = is_full ? std::min(x.messages.size(), reminder::messages_max) : 1;
  wire::json_object res;
  res.text("channel_id", device_push::channel_id_for(x.channel, uid))
    .number("channel_type", x.channel.type)
    .text("name", x.name)
    .number("unread", x.unread)
    .number("mentioned", is_mentioned ? 1 : 0)
    .array("messages", std::span{x.messages}.last(count),
           [is_full](const auto& one) { return json_of_unread(one, is_full); });
  add_labels(res, x.labels);
  add_notes_of(res, x.channel.type, x.channel.id);
  if (!x.extra.empty() && (is_full || x.extra.size() <= short_extra_bytes_max))
    res.json("extra", x.extra);
  return res.end();
}

} // namespace

std::string body_of(const reminder& x, std::size_t full_bytes) {
  std::vector<const unread_chat*> chats;
  chats.reserve(x.chats.size());
  for (const auto& one : x.chats)
    chats.push_back(&one);
  std::ranges::stable_sort(chats, std::greater{}, [](const unread_chat* one) {
    return std::pair{one->messages.back().stored_ms, one->messages.back().id};
  });
  std::size_t bytes = 0;
  const auto json_of = [&](const unread_chat* one) {
    auto res = json_of_chat(*one, x.uid, true);
    bytes += res.size();
    return bytes <= full_bytes ? res : json_of_chat(*one, x.uid, false);
  };
  return wire::json_object{}
    .text("id", x.id)
    .text("uid", x.uid)
    .text("name", x.name)
    .array("chats", chats, json_of)
    .end();
}

} // namespace jindou::actors::reminders
