#include "actors/http/api/conversation_list.hpp"

#include "actors/http/api/history_page.hpp"
#include "actors/http/api/json_text.hpp"
#include "actors/http/api/message_json.hpp"
#include "messages/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace jindou::actors::http {

namespace {

/// Conversations that may be asked for by name.
constexpr std::size_t conversations_max = 1'000;

constexpr std::size_t page_size_usual = 100;
constexpr std::size_t page_size_max = 500;
constexpr std::uint32_t msg_count_usual = 15;

/// What a client may name, in bytes, and one channel of it.
constexpr std::size_t known_bytes_max = 2 << 20;
constexpr std::size_t item_bytes_max = limits::name_bytes_max + 32;

std::string uid_of(json_fields& x) {
  auto uid = x.name("uid");
  if (is_blank(uid))
    x.refuse("uid must not be empty");
  return uid;
}

channel_key channel_of(json_fields& x, std::string_view uid) {
  auto id = x.name("channel_id");
  auto type = static_cast<std::uint8_t>(x.number("channel_type", 0, UINT8_MAX));
  if (is_blank(id))
    x.refuse("channel_id must not be empty");
  if (type == 0)
    x.refuse("channel_type must not be 0");
  return {type, stored_id_for_reader(uid, std::move(id), type)};
}

std::uint32_t count_of(json_fields& x) {
  auto n = x.number("msg_count", INT64_MIN, INT64_MAX);
  return static_cast<std::uint32_t>(
    std::clamp<std::int64_t>(n, 0, limits::history_rows_max));
}

/// Reads a number that fills a text, if it is no greater than `max`.
std::optional<std::uint64_t> number_in(std::string_view text,
                                       std::uint64_t max) {
  std::uint64_t n = 0;
  auto end = text.data() + text.size();
  auto read = std::from_chars(text.data(), end, n);
  if (read.ec != std::errc{} || read.ptr != end || n > max)
    return std::nullopt;
  return n;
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

/// The other end of a person channel; all others as they are stored.
std::string_view shown_to(std::string_view uid, const channel_key& channel) {
  auto ends = channel.type == channel_type::person
                ? split_channel_id(channel.id)
                : std::nullopt;
  if (!ends)
    return channel.id;
  return ends->first == uid ? ends->second : ends->first;
}

/// The last seq that the client has; 0: none.
message_seq known_of(const conversation_sync_request& by,
                     const channel_key& channel) {
  auto i = by.known.find(
    channel_key{channel.type, std::string{shown_to(by.uid, channel)}});
  return i == by.known.end() ? 0 : i->second;
}

/// How far the user has read, and what is left.
struct reading {
  message_seq read_to = 0;
  message_seq unread = 0;
};

/// Who has answered has read what came before.
reading reading_of(const conversation_view& of, const history& found) {
  reading res;
  auto own = std::min(found.own_seq, found.messages.back().seq);
  res.read_to = std::max({of.read_to, of.deleted_at, own});
  if (auto last = found.messages.back().seq; last > res.read_to)
    res.unread = last - res.read_to;
  return res;
}

} // namespace

result<conversation_sync_request, bad_request>
parse_conversation_sync(std::string_view body) {
  nlohmann::json storage;
  auto x = json_fields::of(body, storage);
  conversation_sync_request out;
  out.uid = uid_of(x);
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
  return done(x, std::move(out));
}

result<conversations_asked, bad_request>
parse_conversations_asked(std::string_view body) {
  nlohmann::json storage;
  auto x = json_fields::of(body, storage);
  conversations_asked out;
  out.uid = uid_of(x);
  for (auto& one : x.objects("channels")) {
    out.channels.push_back(channel_of(one, out.uid));
    x.refuse_like(one);
  }
  if (out.channels.empty() || out.channels.size() > conversations_max)
    x.refuse("channels must name 1 to 1000 channels");
  out.msg_count = count_of(x);
  if (out.msg_count == 0)
    out.msg_count = msg_count_usual;
  return done(x, std::move(out));
}

result<conversation_request, bad_request>
parse_conversation_request(std::string_view body) {
  nlohmann::json storage;
  auto x = json_fields::of(body, storage);
  conversation_request out;
  out.uid = uid_of(x);
  out.channel = channel_of(x, out.uid);
  out.unread = x.number("unread", INT64_MIN, INT64_MAX);
  return done(x, std::move(out));
}

result<std::string, bad_request>
parse_conversation_owner(std::string_view body) {
  nlohmann::json storage;
  auto x = json_fields::of(body, storage);
  auto uid = uid_of(x);
  return done(x, std::move(uid));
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

history_range deciding_range(std::string_view uid, const conversation_view& of,
                             message_seq last, std::uint32_t shown) {
  history_range out;
  out.channel = of.channel;
  out.last = last;
  out.limit = std::max<std::uint32_t>(shown, 1);
  out.own_of = uid;
  out.own_above = std::max(of.read_to, of.deleted_at);
  return out;
}

message_seq shown_after(const conversation_sync_request& by,
                        const conversation_view& of, message_seq last) {
  auto known = by.outdated ? 0 : known_of(by, of.channel);
  if (known > last)
    known = 0;
  auto after = known != 0 ? known : by.only_new ? of.read_to : 0;
  return std::max(after, of.deleted_at);
}

std::string conversation_json(std::string_view uid, const conversation_view& of,
                              const history& found, recent_messages show) {
  auto none
    = found.messages.empty() || found.messages.back().seq <= of.deleted_at;
  auto read = none ? reading{std::max(of.read_to, of.deleted_at), 0}
                   : reading_of(of, found);
  nlohmann::ordered_json head;
  head["channel_id"] = shown_to(uid, of.channel);
  head["channel_type"] = of.channel.type;
  head["unread"] = read.unread;
  auto seconds = none ? 0 : found.messages.back().time / 1'000;
  head["timestamp"] = seconds;
  head["last_msg_seq"] = none ? 0 : found.messages.back().seq;
  head["last_client_msg_no"]
    = none ? std::string_view{} : found.messages.back().body.client_msg_no;
  head["offset_msg_seq"] = 0;
  head["readed_to_msg_seq"] = read.read_to;
  head["version"] = none ? of.updated * 1'000'000 : seconds * 1'000'000'000;
  auto out = json_text(head);
  out.pop_back();
  out += R"(,"recents":[)";
  std::size_t shown = 0;
  for (auto i = found.messages.rbegin(); i != found.messages.rend(); ++i) {
    if (i->seq <= show.after || shown == show.count)
      break;
    out += shown++ == 0 ? "" : ",";
    out += message_json(of.channel, *i);
  }
  return out += "]}";
}

std::string channels_json(const std::vector<conversation_view>& all) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& x : all) {
    nlohmann::ordered_json one;
    one["channel_id"] = x.channel.id;
    one["channel_type"] = x.channel.type;
    out.push_back(std::move(one));
  }
  return json_text(out);
}

} // namespace jindou::actors::http
