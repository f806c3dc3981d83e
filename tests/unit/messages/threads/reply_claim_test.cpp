#include "messages/catalog/command.hpp"
#include "messages/chat/threads/reply_claim.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou {

using command::reply_link;

TEST(reply_claim_test, reads_an_id_as_a_text_or_as_a_number) {
  const reply_link expected{7, 1'724'551'110'456'246'273};
  for (const std::string id :
       {"1724551110456246273", R"("1724551110456246273")"})
    EXPECT_EQ(
      reply_in(R"({"reply":{"message_seq":7,"message_id":)" + id + "}}").link,
      expected);
}

TEST(reply_claim_test, finds_no_parent_in_an_incomplete_or_misplaced_claim) {
  for (const auto* x : {
         R"({"reply":{"message_seq":7},"choice":"yes"})",
         R"({"reply":{"message_id":"9"}})",
         R"({"reply":{"message_seq":4294967303,"message_id":"9"}})",
         R"({"reply":{"message_seq":7.5,"message_id":"9"}})",
         R"({"reply":{"message_seq":-7,"message_id":"9"}})",
         R"({"reply":{"message_seq":[7],"message_id":"9"}})",
         R"({"reply":{"payload":{"message_seq":7,"message_id":"9"}}})",
         R"({"x":{"reply":{"message_seq":7,"message_id":"9"}}})",
         R"([{"reply":{"message_seq":7,"message_id":"9"}}])",
         R"({"reply":{"message_seq":7,"message_id":"9"},"reply":null})",
         R"({"reply":{"message_seq":7,"message_id":"9"})",
       })
    EXPECT_EQ(reply_in(x).link, reply_link{}) << x;
}

TEST(reply_claim_test, reads_the_last_choice_if_it_can_be_an_id) {
  const auto choice = [](const std::string& value) {
    return reply_in(R"({"choice":"first","choice":)" + value
                    + R"(,"reply":{"message_seq":7,"message_id":9}})")
      .link.choice;
  };
  EXPECT_EQ(choice(R"("\u0079es")"), choice_digest("yes"));
  EXPECT_NE(choice('"' + std::string(64, 'x') + '"'), 0U);
  EXPECT_EQ(choice('"' + std::string(65, 'x') + '"'), 0U);
  for (const auto* other : {"1", "null", R"("")", R"(["yes"])"})
    EXPECT_EQ(choice(other), 0U) << other;
}

TEST(reply_claim_test, reads_keep_unread_only_inside_the_reply) {
  EXPECT_TRUE(reply_in(R"({"reply":{"keep_unread":true}})").keeps_unread);
  EXPECT_FALSE(reply_in(R"({"reply":{},"keep_unread":true})").keeps_unread);
}

TEST(reply_claim_test, keeps_the_stored_forms) {
  EXPECT_EQ(choice_digest("yes"), 0x38c0c9ff48443cc5U);
  command::append_message x;
  x.flags = command::append_flags::has_reply;
  x.reply = {1, 2, 3};
  byte_vector bytes;
  ASSERT_EQ(command::encode(x, bytes), errc::none);
  constexpr std::string_view tail{"\1\0\0\0\2\0\0\0\0\0\0\0\3\0\0\0\0\0\0\0",
                                  20};
  EXPECT_TRUE(as_text(bytes).ends_with(tail));
}

} // namespace jindou
