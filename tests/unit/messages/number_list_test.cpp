#include "messages/text/number_list.hpp"

#include <gtest/gtest.h>

#include <cstdint>

namespace jindou {

TEST(number_list_test, puts_one_space_between_numbers) {
  std::string text;
  append_numbers(text, 4U, std::int64_t{-7});
  append_numbers(text, std::uint8_t{9});
  EXPECT_EQ(text, "4 -7 9");
}

TEST(number_list_test, stops_at_a_number_that_does_not_fit) {
  std::string_view text = "255 256";
  std::uint8_t x = 0;
  EXPECT_TRUE(take_number(text, x));
  EXPECT_EQ(x, 255);
  EXPECT_FALSE(take_number(text, x));
  EXPECT_EQ(text, "256");
}

} // namespace jindou
