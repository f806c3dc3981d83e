#include "messages/system/numbers.hpp"

#include <gtest/gtest.h>

#include <cstdint>

namespace jindou {

TEST(parse_number_test, takes_only_a_whole_number_that_fits) {
  EXPECT_EQ(parse_number<std::uint8_t>("0255"), 255);
  EXPECT_EQ(parse_number<std::uint8_t>("fF", 16), 255);
  EXPECT_EQ(parse_number<std::int8_t>("-128"), -128);
  EXPECT_EQ(parse_number<double>("-1.5e1"), -15);
  for (const auto* x : {"", "256", "-1", "+1", " 1", "1 ", "1.0", "0x1"})
    EXPECT_FALSE(parse_number<std::uint8_t>(x)) << x;
}

TEST(parse_number_test, removes_only_a_leading_number_that_fits) {
  std::string_view text = "12ms";
  EXPECT_EQ(leading_number<int>(text), 12);
  EXPECT_EQ(take_leading_number<int>(text), 12);
  EXPECT_EQ(text, "ms");
  text = "256ms";
  EXPECT_FALSE(take_leading_number<std::uint8_t>(text));
  EXPECT_EQ(text, "256ms");
}

} // namespace jindou
