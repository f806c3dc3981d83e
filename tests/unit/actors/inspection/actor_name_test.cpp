#include "actors/inspection/actor_name.hpp"
#include "messages/basics/channel_id.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

TEST(actor_name_test, reads_users_and_channels) {
  auto user = read_actor_name("user:u:1/2");
  ASSERT_TRUE(user);
  EXPECT_EQ(std::get<user_name>(*user).uid, "u:1/2");
  auto channel = read_actor_name("channel:a/b/2");
  ASSERT_TRUE(channel);
  EXPECT_EQ(std::get<channel_key>(*channel), (channel_key{2, "a/b"}));
  EXPECT_EQ(spell(*channel), "channel:a/b/2");
  EXPECT_EQ(spell(*user), "user:u:1/2");
}

TEST(actor_name_test, accepts_the_uids_of_a_chat_in_either_order) {
  auto id = person_channel_id("anna", "bob");
  for (auto text : {"anna@bob/1", "channel:bob@anna/1"}) {
    auto key = read_channel_name(text);
    ASSERT_TRUE(key) << text;
    EXPECT_EQ(key->id, id);
  }
  auto command = read_channel_name("anna@bob____cmd/1");
  ASSERT_TRUE(command);
  EXPECT_EQ(command->id, command_channel_id(id));
}

TEST(actor_name_test, explains_an_invalid_name) {
  for (auto text :
       {"", "u1", "user:", "channel:g1", "channel:g1/", "channel:/2",
        "channel:g1/0", "channel:g1/256", "channel:g1/2x"}) {
    auto x = read_actor_name(text);
    ASSERT_FALSE(x) << text;
    EXPECT_NE(x.error().find("ID/TYPE"), std::string::npos) << text;
  }
}

} // namespace
} // namespace jindou::actors::inspection
