#include "actors/chat/history/api/brief_form.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::actors::http {

TEST(brief_form_test, a_preview_has_only_the_type_and_a_text) {
  EXPECT_EQ(preview_of(R"({"pad":"x","content":"hi","type":7})", 64),
            R"({"type":7,"content":"hi"})");
  EXPECT_EQ(preview_of(R"({"type":2,"url":"x"})", 64), R"({"type":2})");
  EXPECT_EQ(preview_of(R"({"type":9,"content":" {\"a\":1}"})", 64),
            R"({"type":9})");
  EXPECT_EQ(preview_of("\xff not JSON", 64), R"({"type":0})");
}

TEST(brief_form_test, cuts_a_preview_between_characters_and_escapes) {
  for (const std::string unit : {"a", "中", "👍", R"(\")", R"(\u0001)"}) {
    std::string payload = R"({"type":1,"content":")";
    auto expected = payload;
    for (int i = 0; i < 100; ++i)
      payload += unit;
    while (expected.size() + unit.size() + 2 <= 64)
      expected += unit;
    EXPECT_EQ(preview_of(payload + R"("})", 64), expected + R"("})");
  }
}

TEST(brief_form_test, counts_the_most_frequent_emoji_and_the_own_one) {
  std::vector<keyed::reaction_row> all(31);
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].uid = "u" + std::to_string(i);
    all[i].emoji = "e" + std::to_string(i);
  }
  all[30].emoji = "e5";
  const auto json = totals_json(totals_of(all, "u29"));
  EXPECT_TRUE(json.starts_with(
    R"({"reaction_counts":[{"emoji":"e5","count":2,"own":0},{"emoji":"e0",)"))
    << json;
  EXPECT_TRUE(json.ends_with(
    R"({"emoji":"e19","count":1,"own":0},{"emoji":"e29","count":1,"own":1}],)"
    R"("reaction_total":31})"))
    << json;
}

} // namespace jindou::actors::http
