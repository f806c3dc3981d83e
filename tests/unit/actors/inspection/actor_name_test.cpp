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

TEST(actor_name_test, accepts_the_type_before_or_after_the_id) {
  for (const auto* text : {"g1/2", "2/g1", "channel:2/g1"})
    EXPECT_EQ(spell(*read_channel_name(text)), "g1/2") << text;
  EXPECT_EQ(*read_channel_name("2/1001"), (channel_key{2, "1001"}));
  EXPECT_EQ(*read_channel_name("2/a/b"), (channel_key{2, "a/b"}));
  EXPECT_EQ(*read_channel_name("7/2"), (channel_key{2, "7"}));
  EXPECT_EQ(*parse_channel_name("7/2", channel_notation::type_first),
            (channel_key{7, "2"}));
  EXPECT_EQ(*parse_channel_name("1001/2", channel_notation::type_first),
            (channel_key{2, "1001"}));
}

TEST(actor_name_test, accepts_the_other_uid_as_the_name_of_a_chat) {
  const auto chat = person_channel_id("ann", "ben");
  for (const auto* text : {"ann/1", "1/ann", "ben@ann/1"})
    EXPECT_EQ(read_channel_name(text, "ben")->id, chat) << text;
  EXPECT_EQ(read_channel_name("ann____cmd/1", "ben")->id,
            command_channel_id(chat));
  EXPECT_EQ(read_channel_name("bot/11", "ben")->id, "ben@bot");
  EXPECT_EQ(read_channel_name("ann/2", "ben")->id, "ann");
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
