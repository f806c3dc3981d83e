#include "messages/chat/threads/card_digests.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>

namespace jindou {

namespace {

card_digests digests_with(const std::string& members) {
  const auto payload = "{" + members + "}";
  command::append_message x;
  x.flags = command::append_flags::no_duplicate_check;
  x.payload = payload;
  return digests_of_card(x).value_or(card_digests{});
}

std::uint64_t payload_digest_with(const std::string& members) {
  return digests_with(R"("type":1200,"buttons":[],)" + members).payload;
}

} // namespace

TEST(card_digests_test, ignores_the_order_of_keys_and_white_space) {
  const auto x = digests_with(
    R"("type":1200,"content":"A","order":{"id":7,"sum":2.50},)"
    R"("buttons":[{"id":"y","label":"Yes"},{"id":"n","label":"No"}])");
  const auto y = digests_with(
    R"( "buttons": [ {"label":"No","id":"n"}, {"label":"Y\u0065s","id":"y"} ],)"
    R"( "order": { "sum": 2.5, "id": 7 }, "content": "A", "type": 1200 )");
  ASSERT_EQ(x.buttons.size(), 2U);
  ASSERT_EQ(y.buttons.size(), 2U);
  EXPECT_EQ(x.payload, y.payload);
  EXPECT_EQ(x.text, y.text);
  EXPECT_EQ(x.buttons[0].members, y.buttons[1].members);
  EXPECT_NE(x.buttons[0].members, y.buttons[0].members);
}

TEST(card_digests_test, sees_each_change_of_the_payload_but_not_of_the_text) {
  for (const auto& [one, other] : {std::pair{R"("a":200)", R"("a":2000)"},
                                   {R"("a":200)", R"("a":"200")"},
                                   {R"("a":1,"b":2)", R"("a":2,"b":1)"},
                                   {R"("a":[1,2])", R"("a":[2,1])"},
                                   {R"("a":[[1],2])", R"("a":[[1,2]])"},
                                   {R"("a":{})", R"("a":[])"},
                                   {R"("a":{"content":1})", R"("a":{})"},
                                   {R"("a":{"buttons":1})", R"("a":{})"},
                                   {R"("title":"A")", R"("title":"B")"}})
    EXPECT_NE(payload_digest_with(one), payload_digest_with(other)) << one;
  EXPECT_EQ(payload_digest_with(R"("content":"A")"),
            payload_digest_with(R"("content":"B")"));
}

TEST(card_digests_test, covers_200_characters_of_a_quote) {
  std::string text;
  for (int i = 0; i < 199; ++i)
    text += "é";
  EXPECT_EQ(quote_digest(text + "é"), quote_digest(text + "é and more"));
  EXPECT_NE(quote_digest(text + "é"), quote_digest(text + "è"));
}

} // namespace jindou
