#include "messages/catalog/command.hpp"
#include "messages/chat/threads/quotes.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou {

namespace {

using quoted_list = std::vector<quoted_message>;

/// Returns a reply to the message `seq`, whose id is 100 plus that number.
std::string quoting(message_seq seq, const std::string& parent) {
  return R"({"content":"own","reply":{"message_seq":)" + std::to_string(seq)
         + R"(,"message_id":")" + std::to_string(100 + seq)
         + R"(","from_name":"Ann","payload":)" + parent + "}}";
}

} // namespace

TEST(quotes_test, empties_a_quote_and_keeps_all_other_bytes) {
  const std::string before = " { \"content\" : \"\\ud83d \xff\", \"reply\" : ";
  const std::string after
    = R"( ,"n":1.50,"x":{"reply":{"message_seq":2,"a":1}}})";
  const auto payload
    = before
      + R"({"from_uid":"ann", "root_mid":"5","message_id" : 7001,"avatar":[1],)"
        R"("p\u0061yload":{"content":"PIN }"},"message_seq":4,"keep_unread":true})"
      + after;
  EXPECT_EQ(quotes_in(payload), (quoted_list{{4, 7'001}}));
  EXPECT_EQ(without_quotes(payload, 0), payload);
  const auto emptied = without_quotes(payload, 1);
  EXPECT_EQ(emptied, before
                       + R"({"root_mid":"5","message_id":7001,"message_seq":4,)"
                         R"("keep_unread":true,"from_uid":"","from_name":"",)"
                         R"("payload":{"type":1,"content":""},"is_deleted":1})"
                       + after);
  EXPECT_EQ(quotes_in(emptied), quoted_list{});
}

TEST(quotes_test, finds_no_quote_without_a_copy_or_a_parent) {
  for (const auto* x :
       {"", "\"reply\"", R"(["reply"])", R"({"reply":7})", R"({"reply":{}})",
        R"({"reply":{"message_seq":1,"message_id":"2"}})",
        R"({"reply":{"message_seq":-1,"from_name":"Ann"}})",
        R"({"reply":{"message_seq":[1],"from_name":"Ann"}})",
        R"({"reply":{"message_seq":1,"from_name":"Ann"})"}) {
    EXPECT_EQ(quotes_in(x), quoted_list{}) << x;
    EXPECT_EQ(without_quotes(x, all_quotes), x);
  }
}

TEST(quotes_test, does_not_trust_the_mark_of_an_emptied_quote) {
  EXPECT_EQ(
    quotes_in(R"({"reply":{"message_seq":1,"is_deleted":1,"from_name":"A"}})"),
    (quoted_list{{1, 0}}));
}

TEST(quotes_test, removes_a_quote_inside_a_quote_alone_or_with_it) {
  const auto payload = quoting(2, quoting(1, R"({"content":"PIN"})"));
  EXPECT_EQ(quotes_in(payload), (quoted_list{{1, 101}, {2, 102}}));
  EXPECT_EQ(without_quotes(payload, 1),
            quoting(2, without_quotes(quoting(1, "{}"), 1)));
  for (const quote_set which : {2U, 3U})
    EXPECT_EQ(without_quotes(payload, which),
              without_quotes(quoting(2, "{}"), 1));
}

TEST(quotes_test, counts_a_quote_beyond_the_limit_as_stale) {
  std::string payload = R"({"content":"PIN"})";
  for (message_seq seq = 1; seq <= 2 * quotes_max; ++seq)
    payload = quoting(seq, payload);
  const auto all = quotes_in(payload);
  ASSERT_EQ(all.size(), quotes_max);
  EXPECT_EQ(all.front(), quoted_message{});
  payload = without_quotes(payload, 1);
  EXPECT_EQ(payload.find("PIN"), std::string::npos);
  EXPECT_EQ(quotes_in(payload), quoted_list(all.begin() + 1, all.end()));
}

TEST(quotes_test, does_not_let_a_large_payload_grow) {
  const auto text = R"({"content":")" + std::string(100'000, 'x');
  EXPECT_EQ(without_quotes(text + R"(","reply":{"a":0,"message_seq":1}})", 1),
            text + R"(","reply":{"message_seq":1}})");
}

TEST(quotes_test, drops_the_checksums_that_cover_the_quote) {
  const auto payload = quoting(1, "{}");
  command::append_message x;
  x.payload = payload;
  x.flags = command::append_flags::replaced;
  x.sent_checksum = 5;
  x.put_details({.label = 6, .quote = 7});
  const auto rec = record_without_quotes(x, 1);
  const auto stored = *command::decode_append(rec);
  EXPECT_EQ(stored.sent_checksum, 0U);
  EXPECT_EQ(stored.details, command::message_details{.label = 6});
  x.flags = command::append_flags::sync_once;
  EXPECT_EQ(quotes_of(x), quoted_list{});
}

} // namespace jindou
