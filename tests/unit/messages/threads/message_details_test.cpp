#include "messages/catalog/command.hpp"
#include "messages/chat/history/message_details.hpp"
#include "messages/chat/threads/card_digests.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace jindou {

namespace {

namespace detail_flags = command::detail_flags;

command::message_details press_details(const std::string& more) {
  const auto payload = R"({"type":1,"content":"L","choice":"a",)"
                       R"("reply":{"message_id":"7","message_seq":1)"
                       + more;
  command::append_message x;
  x.payload = payload;
  return details_of_press(x, reply_in(payload), false);
}

std::uint16_t line_flags(const char* payload, std::string_view sender = "shop",
                         bool is_from_back_end = true) {
  command::append_message x;
  x.flags = is_from_back_end ? command::append_flags::once : 0;
  x.from_uid = sender;
  x.payload = payload;
  return line_flags_of(x);
}

} // namespace

TEST(message_details_test, finds_a_line_with_its_keys_in_any_order) {
  const auto* line = R"( { "action": "status", "content": "", "type": 1100 })";
  EXPECT_EQ(line_flags(line), detail_flags::status_line);
  EXPECT_EQ(line_flags(line, "ann", false), 0);
  EXPECT_EQ(line_flags(R"({"action":"x","type":1100})"), 0);
  EXPECT_EQ(line_flags(R"({"action":"status","type":1,"a":{"type":1100}})"), 0);
  EXPECT_EQ(line_flags(R"({"action":"x","type":1100})", well_known::system_uid),
            detail_flags::system_line);
}

TEST(message_details_test, reads_what_the_sender_of_a_press_saw) {
  EXPECT_EQ(press_details(R"(,"payload":{"content":"Q"}},"card_version":"3"})"),
            (command::message_details{detail_flags::names_version, 3,
                                      quote_digest("L"), quote_digest("Q")}));
  EXPECT_EQ(press_details(R"(},"card_version":-1})").card_version, UINT32_MAX);
}

TEST(message_details_test, marks_a_press_that_other_parsers_read_otherwise) {
  using namespace std::string_literals;
  for (const auto& more :
       {R"(},"a":)" + std::string(5'000, '9') + '}',
        R"(},"a":)" + std::string(40, '[') + std::string(40, ']') + '}',
        R"(,"message_id":null}})"s, "}} more"s, "},\"a\":\"\xff\"}"s})
    EXPECT_EQ(press_details(more).flags, detail_flags::unreadable) << more;
}

TEST(message_details_test, marks_a_press_that_shows_more_than_a_label) {
  using namespace std::string_literals;
  for (const auto& more : {R"(},"type":2})"s, R"(},"content":["a"]})"s,
                           R"(},"content":")" + std::string(321, 'a') + "\"}"})
    EXPECT_NE(press_details(more).flags & detail_flags::other_content, 0)
      << more;
}

TEST(message_details_test, keeps_the_stored_form) {
  command::append_message x;
  x.chan_no = 1;
  byte_vector plain;
  ASSERT_EQ(command::encode(x, plain), errc::none);
  x.put_details({1, 2, 3, 4});
  byte_vector bytes;
  ASSERT_EQ(command::encode(x, bytes), errc::none);
  EXPECT_EQ(as_text(byte_span{bytes}.subspan(plain.size())),
            std::string_view("\1\0\2\0\0\0\3\0\0\0\4\0\0\0", 14));
  EXPECT_EQ(*command::decode_append(bytes), x);
}

} // namespace jindou
