#include "actors/chat/marks/api/mark_requests.hpp"
#include "actors/chat/marks/service/mark_batches.hpp"
#include "messages/basics/channel_id.hpp"

#include <gtest/gtest.h>

#include <array>
#include <string>

namespace jindou::actors::http {

namespace {

command::marks_put some_marks(std::size_t n) {
  return {.receipts = {n, command::receipt_mark{}}};
}

} // namespace

TEST(mark_requests_test, takes_one_chat_or_a_list) {
  const auto parse = [](const std::string& members) {
    return parse_body(parse_marks, R"({"uid":"u",)" + members + "}");
  };
  const std::string one = R"("channel_id":"g","channel_type":2,"read_seq":5)";
  const auto list = R"("channels":[{)" + one + "}]";
  EXPECT_FALSE(parse(one)->is_list);
  EXPECT_EQ(parse(list)->marks.at(0).delivered_seq, 5U);
  EXPECT_TRUE(parse(R"("channels":[])")->marks.empty());
  const std::array wrong_ones{one + "," + list, list + R"(,"read_seq":1)",
                              one + R"(,"delivered_seq":-1)"};
  for (const auto& wrong : wrong_ones)
    EXPECT_FALSE(parse(wrong)) << wrong;
}

TEST(mark_requests_test, takes_a_command_only_for_its_sender) {
  const auto parse = [](const std::string& cmd, const std::string& param) {
    return parse_mark_command(
      R"({"type":99,"cmd":")" + cmd + R"(","param":)" + param + "}", "u");
  };
  const auto found = parse("markRead", R"({"uid":"other","channels":[
    {"channel_id":"v","channel_type":1,"read_seq":5},
    {"channel_id":"other@v","channel_type":1,"read_seq":5},
    {"channel_id":"g","channel_type":2,"read_seq":-1}]})");
  ASSERT_EQ(found->size(), 1U);
  EXPECT_EQ(found->front().channel.id, stored_channel_id("u", "v", 1));
  for (const auto* wrong : {"5", "{}", R"({"channels":5})"})
    EXPECT_EQ(parse("markRead", wrong).error(), errc::forbidden_payload);
  for (const auto* other : {"typing", "watchPresence"})
    EXPECT_EQ(parse(other, "{}").error(), errc::unsupported);
  EXPECT_EQ(parse_mark_command("markRead", "u").error(), errc::unsupported);
}

TEST(mark_requests_test, repairs_the_row_that_a_call_has_left_behind) {
  const asked_mark x{{}, {2, "g"}, 1ULL << 32, 1ULL << 32};
  const mark_facts old_receipt{true, 7, 9, 9, false, receipt{"u", 3, 9}};
  EXPECT_FALSE(conversation_mark_of("u", x, old_receipt));
  EXPECT_EQ(receipt_mark_of("u", x, old_receipt),
            (command::receipt_mark{7, "u", 9, 9}));
  const mark_facts old_chat{true, 7, 9, 3, false, receipt{"u", 9, 9}};
  EXPECT_EQ(conversation_mark_of("u", x, old_chat),
            (command::conversation_mark{"u", {2, "g"}, 9, false}));
  EXPECT_FALSE(receipt_mark_of("u", x, old_chat));
}

TEST(mark_requests_test, opens_no_conversation_of_a_denied_user) {
  const asked_mark x{{}, {2, "g"}, 1, 1};
  EXPECT_TRUE(conversation_mark_of("u", x, {true, 7, 9}));
  EXPECT_FALSE(conversation_mark_of("u", x, {true, 7, 9, {}, true}));
}

TEST(mark_batches_test, merges_the_calls_of_a_group_up_to_the_limit) {
  mark_batches all{pace_of_calls};
  for (const std::size_t n : {100, 28, 1, 1})
    all.add(5, some_marks(n), {});
  const auto round = all.take();
  ASSERT_EQ(round.batches.size(), 2U);
  EXPECT_EQ(round.batches[0].marks.size(), command::marks_put::marks_max);
  EXPECT_EQ(round.batches[1].callbacks.size(), 2U);
  EXPECT_EQ(round.pause.count(), 4);
  EXPECT_TRUE(all.take().batches.empty());
}

TEST(mark_batches_test, serves_the_groups_in_turn_and_limits_what_waits) {
  mark_batches all{pace_of_calls};
  for (group_id i = 0; !all.is_full(); ++i)
    all.add(i % 10, some_marks(100), {});
  EXPECT_EQ(all.take().batches.size(), 8U);
  EXPECT_FALSE(all.is_full());
  EXPECT_EQ(all.take().batches.at(0).group, 8U);
}

TEST(mark_batches_test, lets_commands_wait_only_while_entries_have_room) {
  mark_batches all{pace_of_commands};
  for (const group_id group : {1, 1, 2})
    all.add(group, some_marks(100), {});
  EXPECT_EQ(all.take().pause.count(), 2 + 16 + 16);
  for (group_id group = 0; group < 1'024; ++group)
    all.add(group, some_marks(1), {});
  const auto round = all.take();
  EXPECT_EQ(round.batches.size(), 128U);
  EXPECT_EQ(round.pause.count(), 64);
}

} // namespace jindou::actors::http
