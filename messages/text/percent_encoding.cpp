#include "messages/text/percent_encoding.hpp"

#include <cstddef>

namespace jindou {

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  constexpr std::string_view unreserved
    = "abcdefghijklmnopqrstuvwxyz-._~"
      "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  std::string res;
  for (const auto c : text) {
    const std::size_t byte = static_cast<unsigned char>(c);
    if (unreserved.find(c) != std::string_view::npos)
      res += c;
    else
      res += {'%', digits[byte / 16], digits[byte % 16]};
  }
  return res;
}

} // namespace jindou
