#include "messages/basics/channel_id.hpp"
#include "messages/policy/read_rule.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou {

TEST(read_rule_test, a_chat_is_only_for_its_two_ends) {
  for (auto type : {channel_type::person, channel_type::agent})
    for (const auto* id : {"ann@ben", "ann@ben____cmd"}) {
      EXPECT_TRUE(may_read({type, id}, "ann"));
      EXPECT_TRUE(may_read({type, id}, "ben"));
      for (const auto* uid : {"cem", "an", "Ann", "ann@ben", "ben____cmd", ""})
        EXPECT_FALSE(may_read({type, id}, uid, {true, true})) << uid;
      EXPECT_FALSE(needs_reader_facts({type, id}, "cem"));
    }
}

TEST(read_rule_test, a_chat_without_two_ends_is_for_no_user) {
  for (const auto* id : {"ann", "ann@ben@cem", "@@ann@ben"})
    EXPECT_FALSE(may_read({channel_type::person, id}, "ann", {true, true}));
  EXPECT_FALSE(may_read({channel_type::person, "@ann"}, ""));
}

TEST(read_rule_test, other_channels_are_for_subscribers) {
  for (int type : {2, 3, 6, 7, 8, 9, 10, 12, 251})
    for (const auto* id : {"team", "team____cmd", "ann@ben"}) {
      const channel_key x{static_cast<std::uint8_t>(type), id};
      EXPECT_TRUE(may_read(x, "ann", {.subscribed = true}));
      EXPECT_FALSE(may_read(x, "ann", {.addressed = true}));
      EXPECT_TRUE(needs_reader_facts(x, "ann"));
    }
}

TEST(read_rule_test, a_visitor_needs_no_subscription) {
  EXPECT_TRUE(may_read({channel_type::customer_service, "ann|shop"}, "ann"));
  EXPECT_FALSE(may_read({channel_type::customer_service, "ann|shop"}, "shop"));
  EXPECT_TRUE(may_read({channel_type::visitors, "ann____cmd"}, "ann"));
  EXPECT_FALSE(may_read({channel_type::visitors, "ann|shop"}, "ann"));
  EXPECT_FALSE(may_read({channel_type::group, "ann"}, "ann"));
}

TEST(read_rule_test, commands_to_a_list_are_for_those_who_got_them) {
  const std::vector<std::string> receivers{"ann", "ben"};
  const channel_key x{channel_type::temp, temp_channel_id(receivers)};
  EXPECT_TRUE(may_read(x, "ann", {.addressed = true}));
  EXPECT_FALSE(may_read(x, "ann"));
  EXPECT_FALSE(
    may_read({channel_type::group, x.id}, "ann", {.addressed = true}));
}

} // namespace jindou
