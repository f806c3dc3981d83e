#include "actors/inspection/alerts/alert_rules.hpp"
#include "tests/unit/actors/inspection/fake_cluster.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

class member_alerts_test : public testing::Test {
protected:
  /// Takes a sample every 5 s for `seconds`. Before each, `step` gets the time
  /// in seconds. Returns the alerts that are active at the end.
  template <class F>
  std::string after(std::int64_t seconds, F step) {
    for (auto end = now + seconds; now < end; now += 5) {
      step(now);
      auto broken = broken_rules(trend.add(cluster.members, now * 1'000));
      if (!cluster.members[2].alive)
        broken.push_back({"JindouMemberMissing", "cluster", ""});
      ended += book.note(broken, now * 1'000).ended.size();
    }
    std::string res;
    for (auto& x : book.active())
      res += std::string{x.rule} + " " + x.what + ";";
    return res;
  }

  std::string after(std::int64_t seconds) {
    return after(seconds, [](auto) {});
  }

  bool next_step_has(std::string_view text) const {
    return upgrade_state_of(cluster).next.find(text) != std::string::npos;
  }

  raft_snapshot cluster = test::fake_cluster();
  raft_snapshot::member& third = cluster.members[2];
  member_trend trend;
  alert_book book;
  std::int64_t now = 0;
  std::size_t ended = 0;
};

TEST_F(member_alerts_test, names_a_member_that_is_cut_off_10_s_of_every_12) {
  EXPECT_EQ(after(180, [&](auto s) { third.alive = s % 12 >= 10; }),
            "JindouMemberMissing cluster;JindouMemberUnstable node 3;");
  EXPECT_EQ(ended, 0u);
  third.alive = true;
  EXPECT_EQ(after(15), "JindouMemberUnstable node 3;");
  EXPECT_EQ(after(300), "");
}

TEST_F(member_alerts_test, ignores_two_restarts) {
  EXPECT_EQ(after(200, [&](auto s) { third.alive = s % 100 < 60; }), "");
  EXPECT_EQ(ended, 0u);
}

TEST_F(member_alerts_test, reports_a_job_only_while_it_does_not_advance) {
  EXPECT_EQ(after(300), "");
  third.copy = {1, 1'000};
  EXPECT_EQ(after(300, [&](auto) { --third.copy.bytes_left; }), "");
  EXPECT_EQ(after(125), "JindouMemberJobStuck node 3;");
  third.copy = {};
  EXPECT_EQ(after(15), "");
}

TEST_F(member_alerts_test, reports_a_blocked_job_after_a_minute) {
  third.listed.state = member_state::leaving;
  third.blocked = "group 1 has no leader";
  EXPECT_EQ(after(60), "");
  EXPECT_EQ(after(5), "JindouMemberJobStuck node 3;");
}

TEST_F(member_alerts_test, follows_the_steps_of_an_upgrade) {
  third.level = first_feature_level;
  EXPECT_TRUE(next_step_has("Upgrade node 3"));
  EXPECT_EQ(upgrade_state_of(cluster).step, "upgrade_node");
  EXPECT_EQ(upgrade_state_of(cluster).step_node, 3u);
  EXPECT_FALSE(upgrade_state_of(cluster).due);
  third.alive = false;
  EXPECT_TRUE(next_step_has("--without 3"));
  EXPECT_EQ(upgrade_state_of(cluster).step, "start_node");
  EXPECT_TRUE(upgrade_state_of(cluster).due);
  third.alive = true;
  third.level = newest_feature_level;
  EXPECT_TRUE(next_step_has("Run `upgrade finalize`"));
  test::give_list(cluster, newest_feature_level);
  cluster.groups[0].level = newest_feature_level;
  EXPECT_TRUE(next_step_has("in progress"));
  EXPECT_FALSE(upgrade_state_of(cluster).due);
  cluster.groups[1].level = newest_feature_level;
  EXPECT_TRUE(upgrade_state_of(cluster).finalized);
  cluster.list = nullptr;
  EXPECT_FALSE(upgrade_state_of(cluster).finalized);
}

TEST_F(member_alerts_test, follows_an_upgrade_of_a_cluster_that_has_a_list) {
  test::give_list(cluster, second_feature_level);
  for (auto& x : cluster.groups)
    x.level = second_feature_level;
  third.level = second_feature_level;
  EXPECT_EQ(upgrade_state_of(cluster).step, "upgrade_node");
  EXPECT_FALSE(upgrade_state_of(cluster).due);
  third.alive = false;
  EXPECT_EQ(upgrade_state_of(cluster).step, "start_node");
  third.listed.state = member_state::lost;
  EXPECT_EQ(upgrade_state_of(cluster).step, "finalize");
  EXPECT_TRUE(upgrade_state_of(cluster).due);
  cluster.target_level = newest_feature_level;
  EXPECT_EQ(upgrade_state_of(cluster).step, "finalizing");
}

TEST_F(member_alerts_test, asks_no_minority_and_no_empty_node_to_finalize) {
  cluster.members[1].alive = third.alive = false;
  EXPECT_FALSE(upgrade_state_of(cluster).due);
  cluster.members[1].alive = third.alive = true;
  for (auto& x : cluster.groups)
    x.members.clear();
  EXPECT_FALSE(upgrade_state_of(cluster).due);
}

} // namespace
} // namespace jindou::actors::inspection
