#include "actors/basics/moderation/send_rules.hpp"
#include "actors/basics/moderation/word_list.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/policy/number_ranges.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::moderation {

namespace {

class send_rules_test : public testing::Test {
protected:
  send_rules_test() {
    rules.reserved_types = "20, 1000-2000";
    rules.shapes_on = true;
    rules.mention_all_members_max = 20;
  }

  payload_verdict judge(std::string_view payload,
                        std::uint8_t to = channel_type::group) const {
    return judge_payload(rules, &words, to, payload);
  }

  errc with(const std::string& members) const {
    return judge('{' + members + '}').error;
  }

  send_options rules;
  word_list words = *word_list::parse("scam");
};

} // namespace

TEST_F(send_rules_test, restricts_nothing_by_default) {
  EXPECT_TRUE(restricts_sends(rules));
  EXPECT_FALSE(restricts_sends({}));
  EXPECT_TRUE(allows_channel_type({}, 200));
}

TEST_F(send_rules_test, rejects_a_payload_beyond_the_size_limit) {
  rules.payload_bytes_max = 4;
  EXPECT_EQ(judge("1234").error, errc::none);
  EXPECT_EQ(judge("12345").error, errc::payload_too_large);
}

TEST_F(send_rules_test, rejects_each_spelling_of_a_reserved_type) {
  for (const std::string x :
       {"20", "1000", "2000", "1e3", "1000.5", R"("1000")"})
    EXPECT_EQ(with(R"("type":)" + x), errc::reserved_type) << x;
  for (const std::string x : {"1", "999", "2001", R"({"type":1000})"})
    EXPECT_EQ(with(R"("type":)" + x), errc::none) << x;
}

TEST_F(send_rules_test, accepts_the_shapes_that_the_sdks_write) {
  for (const auto* x :
       {R"("entities":null,"mention":null,"reply":null)",
        R"("entities":[{"type":"bold","offset":0,"length":4,"value":""}])",
        R"("mention":{"all":0,"uids":["ann"]})", R"("mention":{"all":true})",
        R"("reply":{"root_mid":"","message_id":9007199254740993})",
        R"("reply":{"message_seq":7,"from_uid":"a","payload":{"type":1}})",
        R"("own":{"entities":1,"mention":2,"reply":3})"})
    EXPECT_EQ(with(x), errc::none) << x;
}

TEST_F(send_rules_test, rejects_the_shapes_that_make_an_sdk_throw) {
  for (const std::string x :
       {R"("entities":["bold"])", R"("entities":[null])", R"("entities":[[]])",
        R"("entities":[{},1])", R"("entities":[{"offset":1e999}])",
        R"("entitie\u0073":[1])", R"("mention":{"uids":[42]})",
        R"("mention":{"uids":["a",null]})", R"("mention":[])",
        R"("mention":{"all":1e999})", R"("reply":"123")",
        R"("reply":{"payload":"text"})", R"("reply":{"payload":{}})",
        R"("reply":{"payload":{"type":"1"}})"}) {
    EXPECT_EQ(with(x), errc::bad_shape) << x;
    EXPECT_EQ(with(R"("reply":{"payload":{"type":1,)" + x + "}}"),
              errc::bad_shape)
      << "quoted: " << x;
  }
  rules.shapes_on = false;
  EXPECT_EQ(with(R"("reply":"123")"), errc::none);
}

TEST_F(send_rules_test, looks_for_words_only_in_the_content) {
  for (const auto* x : {R"({"content":"a scam"})", R"({"content":"\u0073cam"})",
                        R"({"content":[{"text":"scam"}]})", "a plain scam"})
    EXPECT_EQ(judge(x).error, errc::forbidden_word) << x;
  EXPECT_EQ(with(R"("content":"hi","url":"scam")"), errc::none);
}

TEST_F(send_rules_test, checks_file_names_and_markdown) {
  const std::string hidden[]{R"("name":"my_scam.pdf")",
                             R"("content":"s**c**am")"};
  words = *word_list::parse("# list\nscam");
  for (const auto& x : hidden) {
    EXPECT_EQ(with(x), errc::forbidden_word) << x;
    EXPECT_EQ(judge('{' + x + '}').word_line, 2U) << x;
  }
  EXPECT_EQ(with(R"x("content":"[](scam)")x"), errc::forbidden_word);
  EXPECT_EQ(with(R"("name":"scampi.pdf","own":{"name":"scam"})"), errc::none);
}

TEST_F(send_rules_test, needs_the_role_only_for_a_mention_of_all_in_a_group) {
  EXPECT_TRUE(judge(R"({"mention":{"all":1}})").needs_role);
  EXPECT_TRUE(judge(R"({"mention":{"all":true}})").needs_role);
  EXPECT_FALSE(
    judge(R"({"mention":{"all":1}})", channel_type::person).needs_role);
  for (const auto* x :
       {R"({"mention":{"all":0,"uids":["a"]}})", R"({"mention":{"all":false}})",
        R"({"reply":{"payload":{"type":1,"mention":{"all":1}}}})"})
    EXPECT_FALSE(judge(x).needs_role) << x;
}

TEST_F(send_rules_test, lets_only_administrators_mention_a_large_user_group) {
  member_facts x{.member_count = 20, .user_group = true, .subscribed = true};
  EXPECT_EQ(may_mention_all(rules, x), errc::none);
  x.member_count = 21;
  EXPECT_EQ(may_mention_all(rules, x), errc::forbidden_mention);
  x.role = keyed::member_role::owner;
  EXPECT_EQ(may_mention_all(rules, x), errc::none);
  EXPECT_EQ(may_mention_all(rules, {.member_count = 21, .user_group = true}),
            errc::not_subscribed);
  x = {.member_count = 21, .user_group = true, .observer = true};
  EXPECT_EQ(may_mention_all(rules, x), errc::not_allowed);
  EXPECT_EQ(may_mention_all(rules, {.member_count = 21, .subscribed = true}),
            errc::none);
}

TEST(number_list_test, accepts_only_numbers_and_rising_ranges) {
  for (const auto* x : {"", "1", "1, 2", "3 - 255"})
    EXPECT_TRUE(is_number_list(x, 255)) << x;
  for (const auto* x : {"256", "2-1", "1,,2", "1 2", "1;2", "-1", "1-", "x"})
    EXPECT_FALSE(is_number_list(x, 255)) << x;
}

TEST(nameable_test, rejects_the_ids_that_the_http_api_cannot_name) {
  using namespace std::string_view_literals;
  for (const auto id : {"ann|\0"sv, "ann|\xff"sv, "\xed\xa0\x80"sv, " "sv})
    EXPECT_FALSE(is_nameable(channel_type::customer_service, id)) << id;
  EXPECT_FALSE(is_nameable(channel_type::person, "ann@ben"));
  EXPECT_TRUE(is_nameable(channel_type::person, "安"));
  EXPECT_TRUE(is_nameable(channel_type::customer_service, "ann|shop"));
}

} // namespace jindou::moderation
