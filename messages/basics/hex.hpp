#pragma once

#include "messages/basics/bytes.hpp"

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// Returns two small digits for each byte.
inline std::string hex_of(byte_span bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string res;
  res.reserve(2 * bytes.size());
  for (auto b : bytes) {
    res += digits[std::to_integer<std::size_t>(b) >> 4];
    res += digits[std::to_integer<std::size_t>(b) & 15];
  }
  return res;
}

/// Reverses `hex_of`, and also accepts capital digits. Returns nothing unless
/// all of `text` consists of pairs of digits.
inline std::optional<byte_vector> parse_hex(std::string_view text) {
  if (text.size() % 2 != 0)
    return std::nullopt;
  byte_vector res;
  for (; !text.empty(); text.remove_prefix(2)) {
    std::uint8_t one = 0;
    const auto* end = text.data() + 2;
    if (std::from_chars(text.data(), end, one, 16).ptr != end)
      return std::nullopt;
    res.push_back(std::byte{one});
  }
  return res;
}

} // namespace jindou
