#include "apps/node/wiring/retention/retention_runner.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

namespace {

/// Node 1 leads group 1, whose other members are on the nodes 2 and 3. Node 4
/// is absent, but it is not a member of the group.
class retention_runner_test : public testing::Test {
protected:
  retention_runner_test() {
    group.id = 1;
    group.replica = 11;
    group.applied = 90;
    group.level = newest_feature_level;
    group.members = {{11, 1}, {12, 2}, {13, 3, raft::member_role::learner}};
    group.peers = {{2, 80, 70, 0}, {3, 60, 65, 0}, {4}};
    for (node_id node = 1; node <= 4; ++node)
      now.members.push_back({.listed = {{node, "", 0}}, .alive = node != 4});
  }

  raft::log_index held(int uptime_s = 100) const {
    return held_by_all(now, 1, std::chrono::seconds{10},
                       std::chrono::seconds{uptime_s});
  }

  void lose_node_3(std::int64_t age_ms) {
    now.members[2].alive = false;
    group.peers[1].age_ms = age_ms;
  }

  raft_snapshot now;
  raft_snapshot::group& group = now.groups.emplace_back();
};

} // namespace

TEST_F(retention_runner_test, follows_the_slowest_member_of_the_group) {
  EXPECT_EQ(held(), 60U);
  group.members.resize(2);
  EXPECT_EQ(held(), 70U);
  group.members.resize(1);
  EXPECT_EQ(held(), 90U);
  group.members.clear();
  EXPECT_EQ(held(), 0U);
}

TEST_F(retention_runner_test, waits_for_an_absent_member_for_a_limited_time) {
  lose_node_3(10'000);
  EXPECT_EQ(held(), 0U);
  lose_node_3(10'001);
  EXPECT_EQ(held(), 70U);
  lose_node_3(-1);
  EXPECT_EQ(held(10), 0U);
  EXPECT_EQ(held(11), 70U);
}

TEST_F(retention_runner_test, waits_while_a_member_receives_a_snapshot) {
  now.members[2].copy.groups_left = 1;
  EXPECT_EQ(held(), 0U);
  lose_node_3(10'001);
  EXPECT_EQ(held(), 70U);
}

} // namespace jindou::app
