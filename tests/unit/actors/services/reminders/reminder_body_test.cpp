#include "actors/chat/reminders/service/reminder_body.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>

namespace jindou::actors::reminders {

TEST(reminder_body_test, drops_only_a_long_extra_from_a_large_request) {
  unread_chat ticket{{channel_type::group, "t1"}};
  ticket.messages.emplace_back();
  ticket.labels = "b:7 open";
  ticket.extra = R"({"url":"/t1"})";
  reminder x{"id", "ben", {}, {ticket, ticket}};
  x.chats[1].extra = R"({"note":")" + std::string(512, 'x') + "\"}";
  EXPECT_TRUE(nlohmann::json::parse(body_of(x))["chats"][1].contains("extra"));
  auto chats = nlohmann::json::parse(body_of(x, 0))["chats"];
  EXPECT_EQ(chats[0]["extra"].dump(), ticket.extra);
  EXPECT_FALSE(chats[1].contains("extra"));
  EXPECT_EQ(chats[1]["labels"].dump(), R"(["b:7","open"])");
}

} // namespace jindou::actors::reminders
