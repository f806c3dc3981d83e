#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/streams/api/event_requests.hpp"
#include "actors/http/api/request_fields.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

channel_key chat_read_by(std::string_view uid, const std::string& id) {
  return stored_channel({channel_type::person, id}, uid, channel_use::read);
}

std::string naming_chat(int type, const std::string& more) {
  return R"({"channel_id":"ann@ben","channel_type":)" + std::to_string(type)
         + more + "}";
}

} // namespace

TEST(request_fields_test, gave_a_third_user_a_chat_by_its_stored_id) {
  for (const auto* id : {"ann@ben", "ann@ben____cmd"}) {
    for (const auto* uid : {"ann", "ben", ""})
      EXPECT_EQ(chat_read_by(uid, id).id, id) << uid;
    for (const auto* uid : {"cem", " ", "ann@ben"}) {
      ASSERT_TRUE(is_foreign_chat(chat_read_by(uid, id))) << uid;
      EXPECT_EQ(foreign_chat_id(chat_read_by(uid, id)), id);
    }
  }
}

TEST(request_fields_test, a_uid_with_the_command_suffix_reads_no_commands) {
  for (const auto* peer : {"a", "b", "c", "d", "e", "f"}) {
    auto x = chat_read_by("ben____cmd", peer);
    EXPECT_TRUE(is_foreign_chat(x) || x.id.starts_with("ben____cmd@")) << x.id;
  }
}

TEST(request_fields_test, reads_of_an_agent_chat_check_no_user) {
  const channel_key x{channel_type::agent, "ann@bot"};
  EXPECT_EQ(stored_channel(x, "staff", channel_use::read), x);
}

TEST(request_fields_test, let_a_third_user_change_a_chat) {
  for (const int type : {1, 11}) {
    auto by = [type](const std::string& uid) {
      return parse_body(read_changed_channel,
                        naming_chat(type, R"(,"login_uid":")" + uid + '"'));
    };
    EXPECT_FALSE(by("cem"));
    EXPECT_TRUE(by("ben"));
    EXPECT_TRUE(by(""));
  }
  EXPECT_FALSE(
    parse_body(parse_conversation_request, naming_chat(1, R"(,"uid":"cem")")));
}

TEST(request_fields_test, history_of_a_stored_id_needs_no_user) {
  EXPECT_TRUE(parse_body(parse_sync, naming_chat(1, "")));
  EXPECT_FALSE(
    parse_body(parse_sync, R"({"channel_id":"b","channel_type":1})"));
}

TEST(request_fields_test, ignored_the_user_in_an_ambiguous_query) {
  const std::string chat = "channel_id=ann%40ben&channel_type=1";
  EXPECT_TRUE(parse_max_seq(chat + "&login_uid=ann&login_uid=%61nn&x=1&x=2"));
  for (const auto* more : {"&login_uid=ann&login_uid=cem", "&login_uid=50%",
                           "&login_uid&login_uid=cem", "&channel_type=11"})
    EXPECT_FALSE(parse_max_seq(chat + more)) << more;
}

TEST(request_fields_test, the_payload_of_an_event_may_repeat_a_name) {
  auto x = parse_body(
    parse_event, naming_chat(1, R"(,"client_msg_no":"n","event_id":"e",)"
                                R"("event_type":"stream.delta","payload":)"
                                R"({"kind":"text","delta":"a","Delta":"b"})"));
  ASSERT_TRUE(x) << x.error().text;
  EXPECT_EQ(as_text(x->event.text), "b");
}

} // namespace jindou::actors::http
