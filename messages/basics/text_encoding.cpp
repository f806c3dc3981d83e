#include "messages/basics/text_encoding.hpp"

#include "messages/wire/json_reader.hpp"

#include <cstddef>

namespace jindou {

namespace {

/// Reads pairs of bytes as UTF-16, whose high byte is the one at `high`.
std::string from_utf16(std::string_view text, std::size_t high) {
  auto unit = [&](std::size_t i) {
    return (unsigned{static_cast<unsigned char>(text[i + high])} << 8)
           | static_cast<unsigned char>(text[i + 1 - high]);
  };
  std::string out;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2) {
    auto code = unit(i);
    if (code >> 10 == 0x36 && i + 3 < text.size()
        && unit(i + 2) >> 10 == 0x37) { // two halves of one letter
      i += 2;
      code = 0x10000 + (((code & 0x3ffU) << 10) | (unit(i) & 0x3ffU));
    }
    wire::append_utf8(out, code);
  }
  return out;
}

} // namespace

std::string as_utf8(std::string_view text) {
  if (text.starts_with("\xff\xfe"))
    return from_utf16(text.substr(2), 1);
  if (text.starts_with("\xfe\xff"))
    return from_utf16(text.substr(2), 0);
  return std::string{text.substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0)};
}

std::string lower_case(std::string_view text) {
  std::string out{text};
  for (auto& c : out)
    if (c >= 'A' && c <= 'Z')
      c = static_cast<char>(c - 'A' + 'a');
  return out;
}

} // namespace jindou
