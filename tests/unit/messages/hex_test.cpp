#include "messages/text/hex.hpp"

#include <gtest/gtest.h>

namespace jindou {

TEST(hex_test, parses_small_and_capital_digits) {
  const byte_vector bytes{std::byte{0}, std::byte{0x1a}, std::byte{0xff}};
  EXPECT_EQ(hex_of(bytes), "001aff");
  EXPECT_EQ(parse_hex("001aff"), bytes);
  EXPECT_EQ(parse_hex("001AFF"), bytes);
  EXPECT_EQ(parse_hex(""), byte_vector{});
}

TEST(hex_test, rejects_all_but_pairs_of_digits) {
  for (const auto* text : {"0", "001", "0g", "g0", "-1", "+1", " 1", "0x01"})
    EXPECT_FALSE(parse_hex(text).has_value()) << text;
}

} // namespace jindou
