#include "actors/chat/search/api/chat_search.hpp"

#include "actors/chat/search/api/user_search.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/chat/search/search_text.hpp"
#include "messages/text/hex.hpp"

#include <cstdint>

namespace jindou::actors::http {

namespace {

/// It is longer than the cursor for any stored id.
constexpr std::size_t chat_cursor_bytes_max = 8 << 10;

/// Returns the type and the id in hex, because an old id need not be UTF-8.
std::string chat_cursor_of(const channel_key& x) {
  return hex_of(as_bytes(static_cast<char>(x.type) + x.id));
}

std::optional<channel_key> chat_at_cursor(std::string_view text) {
  const auto parsed = parse_hex(text);
  if (!parsed || parsed->empty())
    return std::nullopt;
  const std::string bytes{as_text(*parsed)};
  return channel_key{static_cast<std::uint8_t>(bytes[0]), bytes.substr(1)};
}

/// Without the spaces before the words, a term matches inside of a word too.
std::string joined_form(std::string_view text) {
  auto res = search::searchable(text);
  std::erase(res, ' ');
  return res;
}

} // namespace

chat_search parse_chat_search(json_fields& x) {
  chat_search res{parse_uid(x), {}};
  const auto keyword = x.text("keyword", keyword_bytes_max);
  const auto words = search::words_of(keyword).size();
  x.refuse_if(words == 0 || words > keyword_terms_max,
              "keyword must have 1 to 32 words");
  res.terms = search::terms_of(keyword);
  for (auto& term : res.terms)
    std::erase(term, ' ');
  if (const auto text = x.text("after", chat_cursor_bytes_max); !text.empty()) {
    const auto after = chat_at_cursor(text);
    x.refuse_if(!after, "after must be the field next of a response");
    res.after = after.value_or(channel_key{});
  }
  if (const auto limit = x.number("limit", 0, found_chats_max); limit != 0)
    res.limit = static_cast<std::size_t>(limit);
  res.labels = read_label_filter(x);
  return res;
}

bool is_found_by(const named_chat& x, std::span<const std::string> terms) {
  if (search::has_terms(joined_form(x.name.empty() ? x.shown.id : x.name),
                        terms))
    return true;
  // A short name such as Ed is inside of many random uids.
  return x.shown.type == channel_type::person && terms.size() == 1
         && joined_form(x.shown.id).starts_with(terms.front());
}

std::string found_chats_json(std::vector<named_chat> found, std::size_t limit,
                             std::optional<channel_key> scanned) {
  if (found.size() > limit) {
    found.resize(limit);
    scanned = found.back().of.channel;
  }
  json_object res;
  res
    .array("conversations", found,
           [](const named_chat& x) {
             json_object row;
             row.text("channel_id", x.shown.id)
               .number("channel_type", x.shown.type)
               .text("name", x.name);
             add_labels(row, x.labels);
             add_notes_of(row, x.shown.type, x.shown.id);
             if (x.observer)
               row.number("observer", 1);
             if (x.deleted)
               row.number("deleted", 1);
             return row.end();
           })
    .number("more", scanned ? 1 : 0);
  if (scanned)
    res.text("next", chat_cursor_of(*scanned));
  return res.end();
}

} // namespace jindou::actors::http
