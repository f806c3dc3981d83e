#include "messages/text/visible_text.hpp"

#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

namespace jindou {

namespace {

struct range {
  unsigned first;
  unsigned last;
};

/// Code points that must be escaped: terminal control characters, line breaks,
/// and marks that change the direction of text.
constexpr range escaped_ranges[]{
  {0x00, 0x1f},     {0x7f, 0x9f},     {0x061c, 0x061c},
  {0x200e, 0x200f}, {0x2028, 0x202e}, {0x2066, 0x2069},
};

/// Returns the code point of one valid UTF-8 character of at most three bytes.
/// Longer characters never need escaping, so they are not decoded.
unsigned code_of(std::string_view letter) {
  auto bits = [&](std::size_t i, unsigned mask) {
    return static_cast<unsigned char>(letter[i]) & mask;
  };
  if (letter.size() == 1)
    return bits(0, 0x7f);
  if (letter.size() == 2)
    return bits(0, 0x1f) << 6 | bits(1, 0x3f);
  return bits(0, 0x0f) << 12 | bits(1, 0x3f) << 6 | bits(2, 0x3f);
}

bool needs_escape(std::string_view letter) {
  if (letter.size() > 3)
    return false;
  auto code = code_of(letter);
  for (auto& x : escaped_ranges)
    if (code >= x.first && code <= x.last)
      return true;
  return false;
}

std::string escape_of(std::string_view letter) {
  if (letter == "\n")
    return "\\n";
  if (letter == "\r")
    return "\\r";
  if (letter == "\t")
    return "\\t";
  std::array<char, 16> out{};
  std::snprintf(out.data(), out.size(), "\\u%04x", code_of(letter));
  return out.data();
}

} // namespace

void append_visible(std::string& out, std::string_view text, line_kind where) {
  while (!text.empty()) {
    auto size = wire::utf8_size(text);
    auto letter = text.substr(0, size);
    if (size == 0)
      out += "\xef\xbf\xbd"; // U+FFFD, the replacement character
    else if (needs_escape(letter))
      out += escape_of(letter);
    else if (where == line_kind::json && (letter == "\"" || letter == "\\"))
      out.append("\\").append(letter);
    else
      out += letter;
    text.remove_prefix(size == 0 ? 1 : size);
  }
}

std::string without_controls(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const auto letter
      = text.substr(0, std::max<std::size_t>(wire::utf8_size(text), 1));
    if (!needs_escape(letter) || letter == "\u061c" || letter == "\u200e"
        || letter == "\u200f")
      out += letter;
    text.remove_prefix(letter.size());
  }
  return out;
}

std::string visible(std::string_view text) {
  std::string out;
  append_visible(out, text);
  return out;
}

} // namespace jindou
