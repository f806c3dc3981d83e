#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/system/numbers.hpp"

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
    const auto one = parse_number<std::uint8_t>(text.substr(0, 2), 16);
    if (!one)
      return std::nullopt;
    res.push_back(std::byte{*one});
  }
  return res;
}

} // namespace jindou
