#include "actors/chat/users/api/profile_rules.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <gtest/gtest.h>

#include <array>
#include <string>

namespace jindou::actors::http {

namespace {

struct profile_rules_test : testing::Test {
  bool allows(const command::profile_change& x, bool muted = false) const {
    return !objection_to_change(old, x, muted);
  }

  static std::string key_in(const channel_key& profile) {
    const std::array<std::byte, file_key_part_bytes> random{};
    return new_file_key("ann", files_channel_of(profile), "image/png", random);
  }

  const keyed::profile_row old{.channel = {channel_type::person, "ann"},
                               .name = "Ann",
                               .logo = "https://id.example/ann.png"};
};

TEST_F(profile_rules_test, a_new_logo_must_be_a_file_of_the_profile) {
  EXPECT_TRUE(allows({.name = "Anna"}));
  EXPECT_TRUE(allows({.logo = ""}));
  EXPECT_TRUE(allows({.logo = old.logo}));
  const auto key = key_in(old.channel);
  EXPECT_TRUE(allows({.logo = key}));
  EXPECT_TRUE(allows({.logo = as_managed_key(key)}));
  EXPECT_FALSE(allows({.logo = key_in({channel_type::person, "ben"})}));
  EXPECT_FALSE(allows({.logo = "https://spy.example/a.png"}));
  EXPECT_FALSE(allows({.logo = "//spy.example/" + key}));
  EXPECT_FALSE(allows({.logo = as_managed_key(key) + "?x"}));
}

TEST_F(profile_rules_test, a_muted_user_changes_only_the_presence) {
  EXPECT_FALSE(allows({.name = "Insult"}, true));
  EXPECT_FALSE(allows({.logo = key_in(old.channel)}, true));
  EXPECT_FALSE(allows({.extra = R"({"bio":"insult"})"}, true));
  EXPECT_TRUE(allows({old.name, old.logo, "", true}, true));
}

TEST_F(profile_rules_test, a_chat_of_two_shows_only_a_user_who_has_written) {
  const channel_key chat{channel_type::person, person_channel_id("ann", "ben")};
  const channel_key group{channel_type::group, "g"};
  const presence_facts silent{.watcher_may_read = true, .user_may_read = true};
  const presence_facts wrote{.watcher_may_read = true, .has_written = true};
  EXPECT_FALSE(has_met(chat, silent));
  EXPECT_TRUE(has_met(chat, wrote));
  EXPECT_TRUE(has_met(group, silent));
  EXPECT_TRUE(has_met(group, wrote));
  EXPECT_FALSE(has_met(group, {.watcher_may_read = true}));
  EXPECT_FALSE(has_met(group, {.user_may_read = true, .has_written = true}));
}

} // namespace

} // namespace jindou::actors::http
