#include "actors/pools/by_group.hpp"
#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"

#include <gtest/gtest.h>

#include <set>

using namespace jindou;
using namespace jindou::actors;

TEST(by_group_test, names_everybody_once_in_commands_of_one_group) {
  std::vector<std::string> uids;
  for (int i = 0; i < 1'001; ++i)
    uids.push_back("u" + std::to_string(i));
  auto group_of = [](std::string_view uid) {
    return static_cast<group_id>(1 + uid.back() % 3);
  };
  command::conversations_open what{{2, "g"}, 1, 7, {}};
  std::multiset<std::string> named;
  for (auto& [group, x] : by_group(what, uids, group_of)) {
    EXPECT_EQ(x.channel, what.channel);
    EXPECT_EQ(x.read_to, 7u);
    EXPECT_LE(x.uids.size(), limits::uids_per_command_max);
    EXPECT_FALSE(x.uids.empty());
    for (auto& uid : x.uids)
      EXPECT_EQ(group_of(uid), group);
    named.insert(x.uids.begin(), x.uids.end());
  }
  EXPECT_EQ(named, (std::multiset<std::string>{uids.begin(), uids.end()}));
}

TEST(by_group_test, has_nothing_for_nobody) {
  EXPECT_TRUE(by_group(command::conversations_drop{}, {}, [](auto) {
                return group_id{1};
              }).empty());
}
