#include "actors/chat/search/api/user_search.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/chat/search/search_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::size_t keywords_json_bytes_max = 64 << 10;
constexpr std::size_t searched_topic_bytes_max = 32 << 10;
constexpr std::size_t searched_types_max = 1'000;

/// A later time gives the same result. Units: seconds since 1970.
constexpr std::int64_t searched_time_max = std::int64_t{1} << 40;

search::text_members read_keywords(json_fields& x) {
  auto json = x.json("payload", keywords_json_bytes_max);
  if (json.empty() || json == "null")
    return {};
  auto fields = search::read_fields(json);
  x.refuse_if(!fields || fields->has_other_values,
              "payload must be an object of strings");
  search::text_members res;
  if (!fields)
    return res;
  for (auto& [key, keyword] : fields->texts) {
    auto terms = search::words_of(keyword).size();
    x.refuse_if(keyword.size() > keyword_bytes_max || terms > keyword_terms_max,
                "a keyword must have at most 1024 bytes and 32 words");
    if (terms > 0)
      res.emplace(key, std::move(keyword));
  }
  return res;
}

std::uint64_t read_search_time(json_fields& x, std::string_view name) {
  auto seconds = x.number(name, INT64_MIN, INT64_MAX);
  return 1'000
         * static_cast<std::uint64_t>(
           std::clamp<std::int64_t>(seconds, 0, searched_time_max));
}

void read_search_page(json_fields& x, user_search& to) {
  auto limit = x.number("limit", INT64_MIN, INT64_MAX);
  if (limit >= 1 && std::cmp_less_equal(limit, search_page_rows_max))
    to.query.limit = static_cast<std::size_t>(limit);
  to.page = static_cast<std::size_t>(
    std::max<std::int64_t>(x.number("page", INT64_MIN, INT64_MAX), 1));
  x.refuse_if(to.page > search_depth_max / to.query.limit,
              "page times limit must be at most 100000. Use end_time to reach "
              "older messages");
  to.query.skip = (to.page - 1) * to.query.limit;
}

/// For a one-to-one chat, this is the other user.
std::string_view id_for_user(const channel_key& stored, std::string_view uid) {
  auto ends = stored.type == channel_type::person ? split_channel_id(stored.id)
                                                  : std::nullopt;
  if (!ends)
    return stored.id;
  return ends->first == uid ? ends->second : ends->first;
}

bool still_matches(const text_query& query, std::span<const std::string> keys,
                   const stored_message& x,
                   const search::payload_fields& fields) {
  if ((!query.from_uid.empty() && x.body.from_uid != query.from_uid)
      || (!query.topic.empty() && x.body.topic != query.topic))
    return false;
  if (!query.types.empty()
      && !(fields.type
           && std::ranges::binary_search(query.types, *fields.type)))
    return false;
  for (std::size_t i = 0; i < query.terms.size(); ++i)
    if (search::has_terms(search::searchable(fields.text(keys[i])),
                          query.terms[i]))
      return true;
  return query.terms.empty();
}

/// Returns the payload with the text of its streams and with the highlights.
std::string shown_payload(const user_search& x,
                          std::span<const std::string> keys,
                          const found_message& found,
                          const search::payload_fields& fields) {
  search::text_members changed;
  if (!found.stream_text.empty())
    changed[keys.front()] = fields.text(keys.front());
  for (std::size_t i = 0; i < keys.size(); ++i) {
    auto text = fields.text(keys[i]);
    if (text.empty() || std::ranges::count(x.highlights, keys[i]) == 0)
      continue;
    changed[keys[i]] = i < x.query.terms.size()
                         ? search::highlighted(text, x.query.terms[i])
                         : search::highlighted(text, {});
  }
  const auto& body = found.stored.body;
  return changed.empty() && x.highlights.empty() && !search::has_streams(body)
           ? std::string{body.payload}
           : search::with_members(body.payload, changed, x.highlights);
}

void text_unless_empty(json_object& to, std::string_view name,
                       std::string_view text) {
  if (!text.empty())
    to.text(name, text);
}

} // namespace

user_search parse_user_search(json_fields& x) {
  constexpr std::string_view prefix = "payload.";
  user_search out;
  out.uid = parse_uid(x);
  out.channel = read_channel(x);
  out.labels = read_label_filter(x);
  out.keywords = read_keywords(x);
  for (const auto& name : x.names("highlights"))
    if (name.starts_with(prefix))
      out.highlights.push_back(name.substr(prefix.size()));
  x.refuse_if(out.highlights.size() > searched_types_max,
              "highlights must have at most 1000 elements");
  std::ranges::sort(out.highlights);
  auto& query = out.query;
  query.types = x.numbers("payload_types", INT64_MIN + 1, INT64_MAX);
  x.refuse_if(query.types.size() > searched_types_max,
              "payload_types must have at most 1000 elements");
  std::ranges::sort(query.types);
  query.from_uid = x.name("from_uid");
  query.topic = x.text("topic", searched_topic_bytes_max);
  query.first_time = read_search_time(x, "start_time");
  if (auto last = read_search_time(x, "end_time"); last != 0)
    query.last_time = last + 999;
  read_search_page(x, out);
  return out;
}

std::vector<std::vector<std::string>>
terms_by_key(const user_search& x, std::span<const std::string> keys) {
  std::vector<std::vector<std::string>> res;
  if (x.keywords.empty())
    return res;
  for (const auto& key : keys) {
    auto at = x.keywords.find(key);
    res.push_back(search::terms_of(at == x.keywords.end() ? "" : at->second));
  }
  return res;
}

std::set<channel_key> named_channels(const user_search& x) {
  const auto& [named_type, id] = x.channel;
  std::set<channel_key> res;
  const unsigned last = named_type == 0 ? UINT8_MAX : named_type;
  for (unsigned i = named_type; i <= last && !id.empty(); ++i) {
    const auto type = static_cast<std::uint8_t>(i);
    res.insert({type, id});
    res.insert({type, stored_channel_id(x.uid, id, type)});
  }
  return res;
}

std::optional<std::string> hit_json(const user_search& x,
                                    std::span<const std::string> keys,
                                    const found_message& found) {
  const auto& body = found.stored.body;
  auto fields = search::fields_of(body, keys);
  if (fields && !found.stream_text.empty()) {
    auto& text = fields->texts[keys.front()];
    text.append(text.empty() ? "" : "\n").append(found.stream_text);
  }
  if (!fields || !still_matches(x.query, keys, found.stored, *fields))
    return std::nullopt;
  json_object out;
  add_message_id(out, body.message_id, x.ids);
  out.number("message_seq", found.stored.seq);
  text_unless_empty(out, "client_msg_no", body.client_msg_no);
  out.text("from_uid", body.from_uid)
    .text("channel_id", id_for_user(found.channel, x.uid))
    .number("channel_type", found.channel.type);
  add_notes_of(out, found.channel.type, found.channel.id);
  text_unless_empty(out, "topic", body.topic);
  text_unless_empty(out, "stream_no", body.stream_no);
  out.number("timestamp", found.stored.time / 1'000)
    .base64("payload", shown_payload(x, keys, found, *fields));
  text_unless_empty(out, "payload_json", body.payload);
  return out.end();
}

} // namespace jindou::actors::http
