#include "actors/services/notices/notice_message.hpp"

#include "messages/chat/polls/poll.hpp"
#include "messages/chat/reactions/emoji.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/strict_payload.hpp"

#include <string_view>
#include <utility>

namespace jindou::actors {

namespace {

std::string_view command_name_of(chat_change::kind x) {
  switch (x) {
  case chat_change::kind::extras:
    return "syncMessageExtra";
  case chat_change::kind::receipts:
    return "syncReceipts";
  case chat_change::kind::reactions:
    return "syncMessageReaction";
  case chat_change::kind::pins:
    return "syncPinnedMessage";
  case chat_change::kind::profile:
  case chat_change::kind::bans:
  case chat_change::kind::allowed:
  case chat_change::kind::denied:
    return "channelUpdate";
  case chat_change::kind::members:
  case chat_change::kind::removal:
    return "memberUpdate";
  case chat_change::kind::settings:
    return "syncConversationExtra";
  case chat_change::kind::reading:
    return "unreadClear";
  case chat_change::kind::listing:
    return "conversationUpdate";
  case chat_change::kind::blocks:
    return "blocksUpdate";
  }
  return {};
}

wire::json_object notice_param_of(const channel_key& shown) {
  wire::json_object res;
  res.text("channel_id", shown.id).number("channel_type", shown.type);
  return res;
}

} // namespace

std::string notice_payload(chat_change::kind what, const channel_key& shown,
                           const std::optional<read_state>& read,
                           std::span<const receipt> receipts) {
  using kind = chat_change::kind;
  auto param = notice_param_of(shown);
  // The Android SDK reads no other field of `memberUpdate`.
  if (what == kind::members || what == kind::removal)
    param.text("group_no", shown.id);
  if (what == kind::removal)
    param.number("removed", 1);
  if (what == kind::denied)
    param.number("own_rights", 1);
  if (read)
    param.number("unread", read->unread)
      .number("readed_to_msg_seq", read->read_to)
      .number("deleted_to_seq", read->deleted_to);
  if (what == kind::receipts)
    param.array("receipts", receipts, receipt_json);
  return wire::json_object{}
    .number("type", wire::command_payload_type)
    .text("cmd", command_name_of(what))
    .json("param", param.end())
    .end();
}

/// The changes are outside `param`, which the SDKs pass on to the code of apps.
std::string notice_payload(const channel_key& shown,
                           const carried_reactions& x) {
  wire::json_object feed;
  feed.number("after_seq", x.after).number("seq", x.latest);
  feed.array("reactions", x.rows, reaction_json);
  if (!x.polls.empty())
    feed.array("polls", x.polls, listed_poll_json);
  return wire::json_object{}
    .number("type", wire::command_payload_type)
    .text("cmd", command_name_of(chat_change::kind::reactions))
    .json("param", notice_param_of(shown).end())
    .json("feed", feed.end())
    .end();
}

std::string reaction_json(const keyed::reaction_row& x) {
  return wire::json_object{}
    .text("message_id", std::to_string(x.message_id))
    .number("message_seq", x.seq)
    .text("uid", x.uid)
    .text("emoji", shown_emoji(x.emoji))
    .number("seq", x.number)
    .number("is_deleted", x.removed ? 1 : 0)
    .number("created_at", x.time / 1'000)
    .end();
}

std::string receipt_json(const receipt& x) {
  wire::json_object res;
  res.text("uid", x.uid)
    .number("read_seq", x.read_seq)
    .number("delivered_seq", x.delivered_seq);
  if (x.joined_after != 0)
    res.number("joined_after_seq", x.joined_after);
  return res.end();
}

std::shared_ptr<push_content> notice_message(std::string payload, message_id id,
                                             std::uint64_t time) {
  // The message's texts are views, so one block holds both.
  const auto payload_size = payload.size();
  const auto block = std::make_shared<const std::string>(std::move(payload)
                                                         + std::to_string(id));
  stored_message x;
  x.record = {block, as_bytes(*block).data(), block->size()};
  x.time = time;
  x.body.message_id = id;
  x.body.channel_type = channel_type::person;
  x.body.flags = command::append_flags::no_persist;
  x.body.from_uid = well_known::system_uid;
  x.body.payload = std::string_view{*block}.substr(0, payload_size);
  x.body.client_msg_no = std::string_view{*block}.substr(payload_size);
  auto res = std::make_shared<push_content>();
  res->channel_id = well_known::system_uid;
  res->channel = {channel_type::person, res->channel_id};
  res->items.push_back({std::move(x)});
  res->foreign = true; // Nobody counts as offline for it.
  res->is_notice = true;
  return res;
}

} // namespace jindou::actors
