#include "messages/search/search_text.hpp"

#include "messages/wire/json_reader.hpp"
#include "messages/wire/json_text.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>

namespace jindou::search {

namespace {

/// The capital letters from `first` to `last`, at distances of `step`. Adding
/// `shift` gives the small letter.
struct capital_range {
  char32_t first;
  char32_t last;
  std::int32_t shift;
  char32_t step = 1;
};

/// Sorted. A change of these rules needs a new `index_format`.
constexpr capital_range capital_ranges[]{
  // Latin
  {0xc0, 0xd6, 32},
  {0xd8, 0xde, 32},
  {0x100, 0x12e, 1, 2},
  {0x130, 0x130, 'i' - 0x130},
  {0x131, 0x131, 'i' - 0x131}, // The capital of the Turkish dotless i is I.
  {0x132, 0x136, 1, 2},
  {0x139, 0x147, 1, 2},
  {0x14a, 0x176, 1, 2},
  {0x178, 0x178, 0xff - 0x178},
  {0x179, 0x17d, 1, 2},
  {0x18f, 0x18f, 0x259 - 0x18f},
  {0x1a0, 0x1a4, 1, 2},
  {0x1af, 0x1af, 1},
  {0x1cd, 0x1db, 1, 2},
  {0x1de, 0x1ee, 1, 2},
  {0x1f8, 0x21e, 1, 2},
  {0x222, 0x232, 1, 2},
  // Greek
  {0x386, 0x386, 38},
  {0x388, 0x38a, 37},
  {0x38c, 0x38c, 64},
  {0x38e, 0x38f, 63},
  {0x391, 0x3ab, 32},
  {0x3c2, 0x3c2, 1}, // The final sigma.
  // Cyrillic and Armenian
  {0x400, 0x40f, 80},
  {0x410, 0x42f, 32},
  {0x460, 0x480, 1, 2},
  {0x48a, 0x4be, 1, 2},
  {0x4c1, 0x4cd, 1, 2},
  {0x4d0, 0x52e, 1, 2},
  {0x531, 0x556, 48},
  // More Latin, with the letters of Vietnamese
  {0x1e00, 0x1e94, 1, 2},
  {0x1e9e, 0x1e9e, 0xdf - 0x1e9e},
  {0x1ea0, 0x1efe, 1, 2},
};

/// Returns the character that represents `x` in normalized text.
char32_t folded(char32_t x) {
  if (x >= 0xff01 && x <= 0xff5e) // the full-width forms of ASCII
    x -= 0xfee0;
  if (x <= ' ' || (x >= 0x7f && x <= 0xa0) || x == 0x3000
      || (x >= 0x2000 && x <= 0x200a))
    return ' ';
  if (x < 0x80 || x >= 0x1f00)
    return x >= 'A' && x <= 'Z' ? x + 32 : x;
  const auto* at
    = std::ranges::lower_bound(capital_ranges, x, {}, &capital_range::last);
  auto capital = at != std::end(capital_ranges) && x >= at->first
                 && (x - at->first) % at->step == 0;
  return capital ? x + static_cast<char32_t>(at->shift) : x;
}

/// True for a folded letter of the alphabets above, and for a combining accent.
bool is_word_letter(char32_t x) {
  return (x >= 'a' && x <= 'z') || (x >= 0x1e00 && x < 0x1f00)
         || (x >= 0xc0 && x <= 0x587 && x != 0xd7 && x != 0xf7);
}

struct text_character {
  char32_t folded = ' ';
  std::size_t size = 1;
};

text_character first_character(std::string_view text) {
  char32_t code = static_cast<unsigned char>(text.front());
  if (code < 0x80)
    return {folded(code), 1};
  auto size = wire::utf8_size(text);
  if (size == 0)
    return {};
  code &= 0xffU >> (size + 1);
  for (auto c : text.substr(1, size - 1))
    code = code << 6 | (static_cast<unsigned char>(c) & 0x3fU);
  return {folded(code), size};
}

/// Also lists, for each byte of the result, where its character is in `text`.
std::string normalize(std::string_view text,
                      std::vector<std::uint32_t>* origins) {
  std::string res;
  res.reserve(text.size() + 8);
  auto in_word = false;
  for (std::size_t at = 0; at < text.size();) {
    auto [code, size] = first_character(text.substr(at));
    auto letter = is_word_letter(code);
    if ((code == ' ' || (letter && !in_word)) && !res.ends_with(' '))
      res += ' ';
    if (code != ' ')
      wire::append_utf8(res, code);
    if (origins != nullptr)
      origins->resize(res.size(), static_cast<std::uint32_t>(at));
    in_word = letter;
    at += size;
  }
  return res;
}

/// Unlike `string_view::find`, this takes linear time for every input.
std::size_t find_term(std::string_view text, std::string_view term,
                      std::size_t from = 0) {
  if (text.size() < from + term.size())
    return std::string_view::npos;
  const auto* at = static_cast<const char*>(
    ::memmem(text.data() + from, text.size() - from, term.data(), term.size()));
  return at == nullptr ? std::string_view::npos
                       : static_cast<std::size_t>(at - text.data());
}

bool continues_character(char c) {
  return (static_cast<unsigned char>(c) & 0xc0U) == 0x80;
}

std::size_t chars_back(std::string_view text, std::size_t at, std::size_t n) {
  while (at > 0 && n > 0)
    n -= continues_character(text[--at]) ? 0U : 1U;
  return at;
}

std::size_t chars_on(std::string_view text, std::size_t at, std::size_t n) {
  for (; at < text.size(); ++at)
    if (!continues_character(text[at]) && n-- == 0)
      break;
  return at;
}

/// Returns 1 for each byte of `text` that belongs to an occurrence of a term.
/// It skips occurrences that are too late for the fragment, because a long text
/// can have millions of them.
std::string marked_bytes(std::string_view text,
                         std::span<const std::string> terms) {
  std::string res(text.size(), '\0');
  if (terms.empty())
    return res;
  std::vector<std::uint32_t> origins;
  auto plain = normalize(text, &origins);
  origins.push_back(static_cast<std::uint32_t>(text.size()));
  for (const auto& term : terms) {
    const std::size_t space = term.front() == ' ' ? 1 : 0;
    auto at = find_term(plain, term);
    if (at == std::string_view::npos)
      continue;
    const auto end = chars_on(text, origins[at + space], fragment_chars);
    for (; at != std::string_view::npos && origins[at + space] < end;
         at = find_term(plain, term, at + term.size()))
      std::fill(res.begin() + origins[at + space],
                res.begin() + origins[at + term.size()], '\1');
  }
  return res;
}

void append_html(std::string& to, char c) {
  constexpr std::string_view special = "&<>\"'";
  constexpr std::string_view entities[]{"&amp;", "&lt;", "&gt;", "&#34;",
                                        "&#39;"};
  if (auto i = special.find(c); i != std::string_view::npos)
    to += entities[i];
  else
    to += c;
}

} // namespace

std::string normalized(std::string_view text) {
  return normalize(text, nullptr);
}

std::vector<std::string> terms_of(std::string_view keyword) {
  std::vector<std::string> res;
  for (std::size_t begin = 0, at = 0; at <= keyword.size();) {
    auto next = at < keyword.size() ? first_character(keyword.substr(at))
                                    : text_character{};
    if (next.folded == ' ' && at > begin)
      res.push_back(normalized(keyword.substr(begin, at - begin)));
    at += next.size;
    begin = next.folded == ' ' ? at : begin;
  }
  return res;
}

bool has_terms(std::string_view text, std::span<const std::string> terms) {
  for (const auto& x : terms)
    if (find_term(text, x) == std::string_view::npos)
      return false;
  return !terms.empty();
}

std::string highlighted(std::string_view text,
                        std::span<const std::string> terms) {
  constexpr std::string_view ellipsis = "\xe2\x80\xa6";
  auto marks = marked_bytes(text, terms);
  std::size_t begin = 0;
  auto end = text.size();
  if (auto first = marks.find('\1'); first != std::string::npos) {
    end = chars_on(text, chars_back(text, first, fragment_chars / 4),
                   fragment_chars);
    begin = chars_back(text, end, fragment_chars);
  }
  std::string res{begin > 0 ? ellipsis : ""};
  char open = 0;
  for (auto at = begin; at < end; open = marks[at++]) {
    if (marks[at] != open)
      res += open != 0 ? "</mark>" : "<mark>";
    append_html(res, text[at]);
  }
  res += open != 0 ? "</mark>" : "";
  return res.append(end < text.size() ? ellipsis : "");
}

} // namespace jindou::search
