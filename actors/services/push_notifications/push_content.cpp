#include "actors/services/push_notifications/push_content.hpp"

#include "actors/services/push_notifications/providers/push_bodies.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hex.hpp"
#include "messages/log/state/stream_result.hpp"
#include "messages/search/search_payload.hpp"
#include "messages/users/read_rule.hpp"
#include "messages/wire/sha256.hpp"

namespace jindou::actors::device_push {

namespace {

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
  constexpr std::size_t bytes_max = 512;
  const auto* stream = shown_among(streams);
  auto res = stream != nullptr ? search::text_of_stream(*stream) : "";
  const std::array<std::string, 1> keys{"content"};
  if (res.empty())
    if (const auto fields = search::read_fields(payload, keys);
        fields && !search::has_json_content(*fields))
      res = fields->text(keys[0]).substr(0, bytes_max + 1);
  return providers::whole_characters(res, bytes_max);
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
  if (x.is_reaction)
    res.data.emplace_back("reaction", "1");
  if (is_mention)
    res.data.emplace_back("mention", "1");
  res.tag = chat_tag_of(x.channel, uid, is_mention);
  return res;
}

} // namespace jindou::actors::device_push
