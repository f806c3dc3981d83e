#include "messages/catalog/command.hpp"
#include "messages/chat/groups/succession.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou {

namespace {

std::string left_after(const std::vector<command::any>& commands) {
  std::string res;
  for (const auto& x :
       member_departure{commands}.left_of({{"cat"}, {"ann"}, {"ben"}}))
    res += x.uid + " ";
  return res;
}

} // namespace

TEST(succession_test, finds_who_stays_after_each_kind_of_removal) {
  using command::list;
  const channel_key group{2, "g"};
  EXPECT_EQ(left_after({command::group_remove{group, "ann", {"ann"}}}),
            "cat ben ");
  EXPECT_EQ(
    left_after({command::members_remove{group, list::subscriber, {"ann"}},
                command::members_remove{group, list::deny, {"ben"}},
                command::members_remove{group, list::subscriber, {"cat"}}}),
    "ben ");
  EXPECT_EQ(
    left_after(
      {command::members_add{group, list::subscriber, true, {"abe", "ben"}},
       command::members_add{group, list::subscriber, false, {"cat"}}}),
    "ben abe ");
}

TEST(succession_test, skips_banned_and_unseen_users_if_there_is_a_choice) {
  user_view banned;
  banned.channel_flags = command::channel_flags::send_ban;
  user_view unseen;
  unseen.never_seen = true;
  successor_choice choice;
  choice.consider({"banned"}, banned);
  choice.consider({"silenced", true}, {});
  EXPECT_EQ(choice.uid(), "banned");
  choice.consider({"unseen"}, unseen);
  choice.consider({"unseen too"}, unseen);
  EXPECT_EQ(choice.uid(), "unseen");
  EXPECT_FALSE(choice.is_final());
  // A login before the upgrade can have left only the claims.
  unseen.claimed_at_s = 1;
  choice.consider({"claimed"}, unseen);
  EXPECT_EQ(choice.uid(), "claimed");
  EXPECT_TRUE(choice.is_final());
}

} // namespace jindou
