#include "actors/chat/history/api/brief_form.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/search/search_payload.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// A preview without any text fits into the lower limit.
constexpr std::int64_t preview_bytes_min = 64;
constexpr std::int64_t preview_bytes_max = 64 << 10;

/// Cuts between two characters of UTF-8.
std::string_view first_characters(std::string_view text, std::size_t bytes) {
  while (bytes > 0 && bytes < text.size()
         && (static_cast<unsigned char>(text[bytes]) & 0xc0U) == 0x80)
    --bytes;
  return text.substr(0, bytes);
}

} // namespace

brief_form read_reactions_form(json_fields& x, std::string reader) {
  brief_form res{.reader = std::move(reader)};
  const auto most
    = x.number("reactions_max", 0, keyed::reaction_count_row::listed_max);
  const auto given = x.json("reactions_max", SIZE_MAX);
  if (!given.empty() && given != "null")
    res.reactions_max = static_cast<std::size_t>(most);
  return res;
}

brief_form read_preview_form(json_fields& x, std::string reader) {
  auto res = read_reactions_form(x, std::move(reader));
  const auto bytes = x.number("preview_bytes", 0, preview_bytes_max);
  x.refuse_if(bytes != 0 && bytes < preview_bytes_min,
              "preview_bytes must be 0, or at least 64");
  if (bytes != 0)
    res.payload_bytes_max = static_cast<std::size_t>(bytes);
  return res;
}

std::string preview_of(std::string_view payload, std::size_t bytes_max) {
  const std::string keys[]{"content"};
  const auto fields
    = search::read_fields(payload, keys).value_or(search::payload_fields{});
  const auto head = R"({"type":)" + std::to_string(fields.type.value_or(0));
  // A client could not recognise the beginning of a JSON text.
  if (!fields.texts.contains(keys[0]) || search::has_json_content(fields))
    return head + '}';
  // An escaped byte takes up to six, so each round may remove too little.
  constexpr std::size_t escaped_bytes_max = 6;
  for (auto text = first_characters(fields.text(keys[0]), bytes_max);;) {
    auto res = head + R"(,"content":)" + json_text(text) + '}';
    if (res.size() <= bytes_max || text.empty())
      return res;
    const auto excess
      = (res.size() - bytes_max + escaped_bytes_max - 1) / escaped_bytes_max;
    text = first_characters(text, text.size() - std::min(excess, text.size()));
  }
}

} // namespace jindou::actors::http
