#include "actors/chat/push/service/push_content.hpp"

#include "actors/basics/json/json_tree.hpp"
#include "actors/basics/text/plain_text.hpp"
#include "actors/chat/push/service/providers/push_bodies.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

namespace jindou::actors::device_push {

namespace {

constexpr std::size_t preview_bytes_max = 512;

/// Only so much of a text is converted. The rest is room for marks, and for the
/// addresses of links.
constexpr std::size_t source_bytes_max = 16 << 10;

struct preview_source {
  std::string text = {};
  text_format format = text_format::plain;
};

std::string source_part_of(std::string_view text) {
  return providers::whole_characters(
    std::string{text.substr(0, source_bytes_max + 1)}, source_bytes_max);
}

bool is_typed(std::string_view payload) {
  const auto all = parse_object(payload);
  const auto* x = all ? all->find("typed") : nullptr;
  return x != nullptr && x->is == json_node::kind::truth && x->text == "true";
}

preview_source source_of(std::string_view payload,
                         std::span<const stream_state> streams) {
  if (const auto* stream = shown_among(streams))
    if (const auto text = search::text_of_stream(*stream); !text.empty())
      return {source_part_of(text), text_format::markdown};
  const std::array<std::string, 2> keys{"content", "format"};
  const auto fields = search::read_fields(payload, keys);
  if (!fields || search::has_json_content(*fields))
    return {};
  preview_source res{source_part_of(fields->text("content"))};
  if (fields->text("format") == "markdown")
    res.format = is_typed(payload) ? text_format::typed : text_format::markdown;
  return res;
}

/// A device replaces a notification that has the same tag. A mention has its
/// own, so that later messages leave it on the screen.
std::string chat_tag_of(const channel_key& channel, const std::string& uid,
                        bool is_mention) {
  const auto text = uid + '\0' + (is_mention ? "@" : "")
                    + std::to_string(channel.type) + '\0' + channel.id;
  return hex_of(wire::sha256(as_bytes(text))).substr(0, 32);
}

/// It has no words of any language.
std::string shown_text_of(const push_texts& x) {
  if (x.emoji.empty() || x.preview.empty())
    return x.emoji + x.preview;
  return x.emoji + " \"" + x.preview + '"';
}

} // namespace

std::string channel_id_for(const channel_key& channel, std::string_view uid) {
  const auto ends = split_channel_id(channel.id);
  if (!ends || !has_two_ends(channel))
    return channel.id;
  return std::string{ends->first == uid ? ends->second : ends->first};
}

std::string preview_of(std::string_view payload,
                       std::span<const stream_state> streams) {
  return providers::whole_characters(source_of(payload, streams).text,
                                     preview_bytes_max);
}

std::string plain_preview_of(std::string_view payload,
                             std::span<const stream_state> streams) {
  const auto x = source_of(payload, streams);
  return providers::whole_characters(plain_text(x.text, x.format),
                                     preview_bytes_max);
}

providers::content content_of(const push_message& x, const std::string& uid,
                              const push_texts& texts, bool is_mention) {
  const auto channel_id = channel_id_for(x.channel, uid);
  auto sender = texts.sender_name;
  if (sender.empty() && x.from_uid != well_known::system_uid)
    sender = x.from_uid;
  providers::content res;
  res.body = shown_text_of(texts);
  if (has_two_ends(x.channel) || texts.channel_name.empty()) {
    res.title = sender;
  } else {
    res.title = texts.channel_name;
    if (!res.body.empty() && !sender.empty())
      res.body.insert(0, sender + ": ");
  }
  res.data = {{"uid", uid},
              {"from_uid", x.from_uid},
              {"channel_id", channel_id},
              {"channel_type", std::to_string(x.channel.type)},
              {"message_id", std::to_string(x.id)},
              {"message_seq", std::to_string(x.seq)}};
  if (const auto ticket = ticket_of_notes(x.channel); !ticket.empty())
    res.data.emplace_back("notes_of", ticket);
  if (x.is_reaction)
    res.data.emplace_back("reaction", "1");
  if (is_mention)
    res.data.emplace_back("mention", "1");
  res.tag = chat_tag_of(x.channel, uid, is_mention);
  return res;
}

} // namespace jindou::actors::device_push
