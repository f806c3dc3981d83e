#include "apps/node/retention/retention_runner.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

TEST(retention_runner_test, follows_the_slowest_member_if_none_is_missing) {
  raft_snapshot now;
  EXPECT_EQ(held_by_all(now, 1), 0U);
  auto& x = now.groups.emplace_back();
  x.id = 1;
  x.applied = 90;
  x.peers = {{2, 80, 70}, {3, 60, 65}};
  x.members.resize(1);
  EXPECT_EQ(held_by_all(now, 1), 0U) << "not bootstrapped";
  x.members.resize(3);
  EXPECT_EQ(held_by_all(now, 1), 60U);
  now.missing = "node 3 is not linked";
  EXPECT_EQ(held_by_all(now, 1), 0U);
}

} // namespace jindou::app
