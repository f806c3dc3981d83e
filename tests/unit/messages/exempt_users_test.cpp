#include "messages/chat/users/exempt_users.hpp"

#include <gtest/gtest.h>

namespace jindou {

TEST(exempt_users_test, matches_only_whole_entries_of_the_list) {
  option_values config;
  EXPECT_FALSE(is_exempt(config, "bot"));
  config.rates.exempt_uids = "bot, help desk ,, ,last";
  for (const auto* uid : {"bot", "help desk", "last"})
    EXPECT_TRUE(is_exempt(config, uid)) << uid;
  for (const auto* uid : {"", " ", "bo", "bots", "Bot", "bot ", "help", ","})
    EXPECT_FALSE(is_exempt(config, uid)) << uid;
}

} // namespace jindou
