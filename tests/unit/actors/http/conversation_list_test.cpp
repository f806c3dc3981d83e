// What a client is shown of its conversations by the rules of v2.

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "messages/basics/channel_id.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>
#include <vector>

using namespace jindou;
using namespace jindou::actors::http;

namespace {

conversation_view of_group(const std::string& id, std::uint64_t updated = 0,
                           message_seq read_to = 0) {
  return {{channel_type::group, id}, read_to, 0, updated};
}

/// A channel whose messages come from these people, the newest last.
history said_by(std::vector<std::string_view> people, message_seq first = 1) {
  history out;
  for (auto uid : people) {
    stored_message x;
    x.seq = first++;
    x.time = 1'700'000'000'000 + x.seq * 1'000;
    x.body.from_uid = uid;
    x.body.client_msg_no = "n";
    x.body.payload = "hi";
    out.messages.push_back(x);
    out.last_seq = x.seq;
    if (uid == "u")
      out.own_seq = x.seq;
  }
  return out;
}

nlohmann::json shown(const conversation_view& of, const history& found,
                     recent_messages show = {0, 99}) {
  return nlohmann::json::parse(conversation_json("u", of, found, show));
}

std::string text_of(const nlohmann::json& x) {
  return x.dump();
}

} // namespace

TEST(conversation_list_test, counts_what_came_behind_the_last_look_or_answer) {
  struct {
    std::vector<std::string_view> people;
    message_seq read_to;
    int unread;
    int readed_to;
  } cases[] = {
    {{"a", "a", "a"}, 0, 3, 0},
    {{"a", "a", "a"}, 2, 1, 2},
    {{"a", "a", "a"}, 3, 0, 3},
    {{"a", "u", "a"}, 0, 1, 2}, // who has answered has read
    {{"a", "u", "a"}, 3, 0, 3},
    {{"a", "a", "u"}, 0, 0, 3},
  };
  for (auto& x : cases) {
    auto got = shown(of_group("g", 0, x.read_to), said_by(x.people));
    EXPECT_EQ(got["unread"], x.unread) << text_of(got);
    EXPECT_EQ(got["readed_to_msg_seq"], x.readed_to) << text_of(got);
    EXPECT_EQ(got["last_msg_seq"], 3);
  }
}

TEST(conversation_list_test, shows_the_newest_first_and_the_other_end) {
  conversation_view of{{1, person_channel_id("u", "a")}, 0, 0, 0};
  auto got = shown(of, said_by({"a", "u", "a", "a"}), {1, 2});
  EXPECT_EQ(got["channel_id"], "a");
  EXPECT_EQ(got["channel_type"], 1);
  EXPECT_EQ(got["timestamp"], 1'700'000'004);
  EXPECT_EQ(got["version"], 1'700'000'004'000'000'000);
  ASSERT_EQ(got["recents"].size(), 2U);
  EXPECT_EQ(got["recents"][0]["message_seq"], 4);
  EXPECT_EQ(got["recents"][1]["message_seq"], 3);
  EXPECT_EQ(shown(of, said_by({"a", "u", "a", "a"}), {3, 9})["recents"].size(),
            1U);
}

TEST(conversation_list_test, has_its_own_time_without_messages) {
  auto got = shown(of_group("g", 1'700'000'000'123), {});
  EXPECT_EQ(got["version"], 1'700'000'000'123'000'000);
  EXPECT_EQ(got["recents"], nlohmann::json::array());
  EXPECT_EQ(got["unread"], 0);
}

TEST(conversation_list_test, does_not_count_what_was_deleted) {
  auto of = of_group("g");
  of.deleted_at = 2;
  EXPECT_EQ(shown(of, said_by({"a", "a", "a"}))["unread"], 1);
  auto gone = shown(of, said_by({"a", "a"}));
  EXPECT_EQ(gone["last_msg_seq"], 0);
  EXPECT_EQ(gone["unread"], 0);
}

TEST(conversation_list_test, does_not_count_what_has_expired) {
  auto found = said_by({"a"}, 10);
  found.expired_unread = 5;
  EXPECT_EQ(shown(of_group("g", 0, 2), found)["unread"], 3);
  found.missing = {14};
  found.expired_unread += 3; // 11 to 13
  EXPECT_EQ(shown(of_group("g", 0, 2), found)["unread"], 3);
}

TEST(conversation_list_test, leaves_types_out_unless_they_are_named) {
  conversation_sync_request by;
  by.excluded = {channel_type::group};
  by.known[{channel_type::group, "b"}] = 4;
  EXPECT_TRUE(is_left_out(of_group("a"), by));
  EXPECT_FALSE(is_left_out(of_group("b"), by));
  EXPECT_FALSE(is_left_out({{channel_type::info, "a"}, 0, 0, 0}, by));
}

TEST(conversation_list_test, shows_what_is_new_to_the_client) {
  conversation_sync_request by;
  by.known[{channel_type::group, "b"}] = 4;
  EXPECT_EQ(shown_after(by, of_group("b", 0, 9), 20), 4U);
  EXPECT_EQ(shown_after(by, of_group("a", 0, 7), 20), 0U);
  by.only_new = true;
  EXPECT_EQ(shown_after(by, of_group("b", 0, 9), 20), 4U)
    << "read on another device";
  EXPECT_EQ(shown_after(by, of_group("a", 0, 7), 20), 7U);
}

TEST(conversation_list_test, hid_new_messages_from_who_had_seen_lost_ones) {
  conversation_sync_request by;
  by.known[{channel_type::group, "b"}] = 9;
  EXPECT_EQ(shown_after(by, of_group("b", 0, 3), 9), 9U);
  EXPECT_EQ(shown_after(by, of_group("b", 0, 3), 8), 0U);
  by.only_new = true;
  EXPECT_EQ(shown_after(by, of_group("b", 0, 3), 8), 3U);
  by.outdated = true;
  EXPECT_EQ(shown_after(by, of_group("b", 0, 3), 12), 3U);
}

TEST(conversation_list_test, reads_no_more_than_decides) {
  auto of = of_group("g", 0, 5);
  of.deleted_at = 6;
  auto range = jindou::actors::deciding_range("u", of, 1'000'000, 15);
  EXPECT_EQ(range.limit, 15U);
  EXPECT_EQ(range.last, 1'000'000U);
  EXPECT_EQ(range.own_of, "u");
  EXPECT_EQ(range.own_above, 6U);
  EXPECT_EQ(jindou::actors::deciding_range("u", of, 7, 0).limit, 1U);
}

TEST(conversation_list_test, leaves_as_many_unread_as_it_is_told) {
  EXPECT_EQ(read_to_leave(0, 9), 9U);
  EXPECT_EQ(read_to_leave(2, 9), 7U);
  EXPECT_EQ(read_to_leave(-1, 9), 8U);
  EXPECT_EQ(read_to_leave(10, 9), 8U);
  EXPECT_EQ(read_to_leave(-1, 0), 0U);
}

TEST(conversation_list_test, reads_what_clients_say_that_they_have) {
  auto x = parse_body(
    parse_conversation_sync,
    R"({"uid":"u","version":3,"msg_count":5,"exclude_channel_types":[9,3],)"
    R"("last_msg_seqs":"a:1:7|v1|shop:3:5|g:x:2:8||x:1","page_size":9999})");
  ASSERT_TRUE(x);
  EXPECT_TRUE(x->only_new);
  EXPECT_FALSE(x->only_unread);
  EXPECT_EQ(x->page_size, 500U);
  EXPECT_EQ(x->excluded, (std::vector<std::uint8_t>{9, 3}));
  ASSERT_EQ(x->known.size(), 3U);
  EXPECT_EQ((x->known[{1, "a"}]), 7U);
  EXPECT_EQ((x->known[{3, "v1|shop"}]), 5U);
  conversation_view chat{{1, person_channel_id("u", "a")}, 0, 0, 0};
  EXPECT_EQ(shown_after(*x, chat, 20), 7U);
  EXPECT_EQ((x->known[{2, "g:x"}]), 8U);
}

TEST(conversation_list_test, reads_nothing_without_end) {
  auto body = [](std::string text) {
    return R"({"uid":"u","last_msg_seqs":")" + text + "\"}";
  };
  auto x = parse_body(
    parse_conversation_sync,
    body(std::string(2'000, 'x') + "|" + std::string(1 << 20, '|') + "g:2:3"));
  ASSERT_TRUE(x);
  EXPECT_EQ(x->known.size(), 1U);
  EXPECT_FALSE(
    parse_body(parse_conversation_sync, body(std::string(3 << 20, 'x'))));
}

TEST(conversation_list_test, refuses_what_names_no_conversation) {
  for (auto body : {R"({})", R"({"uid":"u","last_msg_seqs":1})",
                    R"({"uid":"u","exclude_channel_types":["a"]})",
                    R"({"uid":"u","exclude_channel_types":3})"})
    EXPECT_FALSE(parse_body(parse_conversation_sync, body)) << body;
  for (auto body :
       {R"({"uid":"u","channels":[]})", R"({"uid":"u","channels":[1]})",
        R"({"uid":"u","channels":[{"channel_id":"a"}]})"})
    EXPECT_FALSE(parse_body(parse_conversations_asked, body)) << body;
  EXPECT_FALSE(
    parse_body(parse_conversation_request, R"({"uid":"u","channel_type":1})"));
}
