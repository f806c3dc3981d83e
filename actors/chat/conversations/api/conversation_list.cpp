#include "actors/chat/conversations/api/conversation_list.hpp"

#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <optional>
#include <ranges>

namespace jindou::actors::http {

namespace {

/// Conversations that may be asked for by name.
constexpr std::size_t channels_named_max = 1'000;

constexpr std::size_t page_size_usual = 100;
constexpr std::size_t page_size_max = 500;
constexpr std::uint32_t msg_count_usual = 15;

/// What a client may name, in bytes, and one channel of it.
constexpr std::size_t known_bytes_max = 2 << 20;
constexpr std::size_t item_bytes_max = limits::name_bytes_max + 32;

channel_key channel_of(json_fields& x, std::string_view uid) {
  auto named = read_stored_channel(x);
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  return stored_channel(std::move(named), uid, channel_use::read);
}

std::uint32_t count_of(json_fields& x) {
  auto n = x.number("msg_count", INT64_MIN, INT64_MAX);
  return static_cast<std::uint32_t>(
    std::clamp<std::int64_t>(n, 0, limits::history_rows_max));
}

/// Reads a number that fills a text, if it is no greater than `max`.
std::optional<std::uint64_t> number_in(std::string_view text,
                                       std::uint64_t max) {
  const auto n = parse_number<std::uint64_t>(text);
  return n <= max ? n : std::nullopt;
}

struct known_channel {
  channel_key channel;
  message_seq seq = 0;
};

/// Reads `channelId:type:seq`.
std::optional<known_channel> known_in(std::string_view item) {
  auto seq_at = item.rfind(':');
  if (seq_at == item.npos || seq_at == 0)
    return std::nullopt;
  auto type_at = item.rfind(':', seq_at - 1);
  if (type_at == item.npos)
    return std::nullopt;
  auto seq = number_in(item.substr(seq_at + 1), INT64_MAX);
  auto type
    = number_in(item.substr(type_at + 1, seq_at - type_at - 1), UINT8_MAX);
  if (!seq || !type)
    return std::nullopt;
  return known_channel{
    {static_cast<std::uint8_t>(*type), std::string{item.substr(0, type_at)}},
    *seq};
}

/// Reads items that are joined by bars. Ids may hold bars, too: what does not
/// end like an item goes on. What never does is passed over, as in v2.
void read_known(std::string_view text, conversation_sync_request& to) {
  std::size_t begin = 0;
  for (std::size_t end = 0; begin < text.size(); end = end + 1) {
    end = std::min(text.find('|', end), text.size());
    auto item = text.substr(begin, end - begin);
    if (auto x = known_in(item)) {
      to.known[std::move(x->channel)] = x->seq;
      begin = end + 1;
    } else if (item.size() > item_bytes_max) {
      begin = end + 1;
    }
    if (end == text.size())
      return;
  }
}

/// The last seq that the client has; 0: none.
message_seq known_of(const conversation_sync_request& by,
                     const channel_key& channel) {
  auto i = by.known.find(
    channel_key{channel.type, std::string{shown_to(by.uid, channel)}});
  return i == by.known.end() ? 0 : i->second;
}

/// The same, but 0 if the client has that number from before a restore.
message_seq still_known(const conversation_sync_request& by,
                        const channel_key& channel, message_seq last) {
  auto known = by.outdated ? 0 : known_of(by, channel);
  return known > last ? 0 : known;
}

} // namespace

std::string_view shown_to(std::string_view uid, const channel_key& channel) {
  if (is_foreign_chat(channel))
    return foreign_chat_id(channel);
  auto ends = channel.type == channel_type::person
                ? split_channel_id(channel.id)
                : std::nullopt;
  if (!ends)
    return channel.id;
  return ends->first == uid ? ends->second : ends->first;
}

conversation_sync_request parse_conversation_sync(json_fields& x) {
  conversation_sync_request out;
  out.uid = parse_uid(x);
  out.only_unread = x.flag("only_unread");
  out.version = x.number("version", INT64_MIN, INT64_MAX);
  out.only_new = out.only_unread || out.version > 0;
  out.msg_count = count_of(x);
  read_known(x.text("last_msg_seqs", known_bytes_max), out);
  for (auto type : x.numbers("exclude_channel_types", 0, UINT8_MAX))
    out.excluded.push_back(static_cast<std::uint8_t>(type));
  out.page = static_cast<std::size_t>(x.number("page", 0, INT32_MAX));
  auto size = static_cast<std::size_t>(x.number("page_size", 0, INT32_MAX));
  out.page_size = size == 0 ? page_size_usual : std::min(size, page_size_max);
  out.peer_channel_id = x.optional_flag("peer_channel_id");
  out.brief = read_preview_form(x, out.uid);
  // A longer text than any cursor gets the error of a malformed one.
  if (!x.json("cursor", SIZE_MAX).empty())
    out.cursor = x.text("cursor", SIZE_MAX).substr(0, sync_cursor_bytes_max);
  return out;
}

conversations_asked parse_conversations_asked(json_fields& x) {
  conversations_asked out;
  out.uid = parse_uid(x);
  for (auto& one : x.objects("channels"))
    out.channels.push_back(channel_of(one, out.uid));
  x.refuse_if(out.channels.empty() || out.channels.size() > channels_named_max,
              "channels must name 1 to 1000 channels");
  out.msg_count = count_of(x);
  if (out.msg_count == 0)
    out.msg_count = msg_count_usual;
  out.peer_channel_id = x.optional_flag("peer_channel_id");
  return out;
}

conversation_request parse_conversation_request(json_fields& x) {
  conversation_request out;
  out.uid = parse_uid(x);
  auto named = read_removable_channel(x);
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  out.channel = stored_channel(std::move(named), out.uid, channel_use::read);
  need_own_chat(x, out.channel);
  out.unread = x.number("unread", INT64_MIN, INT64_MAX);
  return out;
}

bool is_left_out(const conversation_view& x,
                 const conversation_sync_request& by) {
  if (x.channel.type == channel_type::person) {
    auto ends = split_channel_id(x.channel.id);
    if (ends
        && (ends->first == well_known::system_uid
            || ends->second == well_known::system_uid))
      return true;
  }
  return std::ranges::count(by.excluded, x.channel.type) > 0
         && known_of(by, x.channel) == 0;
}

message_seq read_to_leave(std::int64_t unread, message_seq last) {
  if (last == 0 || unread == 0)
    return last;
  if (unread < 0 || static_cast<message_seq>(unread) > last)
    return last - 1;
  return last - static_cast<message_seq>(unread);
}

message_seq shown_after(const conversation_sync_request& by,
                        const conversation_view& of, message_seq last) {
  auto known = still_known(by, of.channel, last);
  auto after = known != 0 ? known : by.only_new ? of.read_to : 0;
  return std::max(after, of.deleted_at);
}

bool covers_newest(const conversation_sync_request& by,
                   const conversation_view& of, const channel_end& end) {
  return end.last_id != 0 && end.newest() > of.deleted_at
         && end.newest() <= still_known(by, of.channel, end.last_seq);
}

std::string conversation_json(std::string_view uid, const conversation_view& of,
                              const history& found, recent_messages show,
                              const shown_streams& streams) {
  auto last = newest_of(found) > of.deleted_at ? newest_of(found) : 0;
  auto none = last == 0 || found.messages.empty();
  auto read = reading_of(of, found);
  auto seconds = none ? 0 : found.messages.back().time / 1'000;
  auto reader = show.peer_channel_id ? uid : "";
  std::vector<const stored_message*> recents;
  for (const auto& message : std::views::reverse(found.messages))
    if (message.seq > show.after && recents.size() < show.count)
      recents.push_back(&message);
  // WuKongIM v3 does not name the system account here.
  const auto ids = show.ids == id_form::v3 ? id_form::number : show.ids;
  json_object res;
  res.text("channel_id", shown_to(uid, of.channel))
    .number("channel_type", of.channel.type);
  add_notes_of(res, of.channel.type, of.channel.id);
  return res.number("unread", read.unread)
    .number("timestamp", seconds)
    .number("last_msg_seq", last)
    .text("last_client_msg_no",
          none ? "" : found.messages.back().body.client_msg_no)
    .number("offset_msg_seq", 0)
    .number("readed_to_msg_seq", read.read_to)
    .number("version", none ? of.updated * 1'000'000 : seconds * 1'000'000'000)
    .array("recents", recents,
           [&](auto* x) {
             return message_json(of.channel, *x, streams, reader, ids);
           })
    .end();
}

std::string channels_json(const std::vector<conversation_view>& all) {
  return json_array(all, [](const conversation_view& x) {
    return channel_json(x.channel).end();
  });
}

} // namespace jindou::actors::http
