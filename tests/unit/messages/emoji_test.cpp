#include "messages/chat/reactions/emoji.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou {

TEST(emoji_test, accepts_each_form_of_one_emoji) {
  for (const auto* x :
       {"👍", "👍🏽", "🏽", "\u2764", "\u2764\ufe0f", "🇩🇪", "#\ufe0f\u20e3",
        "👨\u200d👩\u200d👧\u200d👦", "🏳\ufe0f\u200d🌈",
        "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
        // Unicode 16 has added this one.
        "\U0001fae9"})
    EXPECT_TRUE(is_one_emoji(x)) << x;
}

TEST(emoji_test, rejects_all_other_text) {
  for (const auto* x :
       {"", "a", "1", "+1", "丑", "👍👍", "👍 ", "a👍", "👍\u200d", "👍\u200da",
        "\u200d👍", "👍\u0301", "👍🏽🏽", "🇩", "🇺🇬🇱🇾", "a\u20e3", "\xf0\x9f",
        "👍\u200d👍\u200d👍\u200d👍\u200d👍",
        "🏴\U000e0075\U000e0067\U000e006c\U000e0079\U000e007f"})
    EXPECT_FALSE(is_one_emoji(x)) << x;
}

TEST(emoji_test, stores_a_long_emoji_in_32_bytes) {
  const std::string kiss = "👩🏻\u200d\u2764\ufe0f\u200d💋\u200d👨🏿";
  ASSERT_EQ(kiss.size(), longest_emoji_bytes);
  EXPECT_EQ(stored_emoji(kiss).size(), 32U);
  EXPECT_EQ(shown_emoji(stored_emoji(kiss)), kiss);
}

TEST(emoji_test, changes_no_other_text) {
  for (const auto* x : {"", "👩\u200d\u2764\ufe0f\u200d💋\u200d👨",
                        "👩\u200d\u2764\u200d💋\u200d👨",
                        "nineteen bytes long\u200d\u2764\u200d💋"}) {
    EXPECT_EQ(stored_emoji(x), x);
    EXPECT_EQ(shown_emoji(x), x);
  }
}

} // namespace jindou
