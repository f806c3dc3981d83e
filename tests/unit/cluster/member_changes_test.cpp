#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

using command_kind = member_request::what;

member_request adding(node_id node) {
  return {command_kind::add, node, {0, "node-" + std::to_string(node), 5400}};
}

/// A cluster of release 0.2.0 whose nodes all run the new program.
class upgrade_test : public ::testing::Test {
protected:
  static host_limits with_short_logs() {
    host_limits res;
    res.core.cache_bytes_max = 0;
    res.replay_entries_max = 2;
    return res;
  }

  upgrade_test() {
    world.form_cluster();
    world.propose(3, 1, {"a", "b"});
    world.settle();
  }

  feature_level level(node_id at, group_id group) {
    return world[at].host->snapshot().groups[group].level;
  }

  void lose_disk(node_id id) {
    world.kill(id);
    world.wipe(id);
    world.run(3'000);
  }

  /// Expects that node `at` serves, and that each group has these members.
  void expect_members(node_id at, const std::string& nodes) {
    for (group_id g = 0; g < 3; ++g)
      EXPECT_EQ(world.members(at, g), nodes) << "group " << g;
    auto status = world[at].host->snapshot();
    EXPECT_EQ(status.not_ready + status.missing, "");
    ASSERT_EQ(status.members.size(), nodes.size());
    for (const auto& x : status.members)
      EXPECT_EQ(x.listed.state, member_state::active);
  }

  test::member_world world{3, with_short_logs()};
};

class member_changes_test : public upgrade_test {
protected:
  member_changes_test() {
    EXPECT_EQ(world.change(2, {command_kind::finalize}), "");
    world.run(500);
  }

  /// Lets node 3 miss an entry of group 1 that the other nodes then trim.
  void leave_behind() {
    world.kill(3);
    world.run(3'000);
    world.propose(1, 1, {"c"});
    world.propose(1, 1, {"d"});
    world.settle();
    world[1].trimmed = world[2].trimmed = world[1].host->core_of(1)->last() - 1;
  }
};

} // namespace

// -- upgrades -----------------------------------------------------------------

/// A cluster of release 0.2.0 whose nodes 1 and 2 start the new program.
class old_cluster_test : public ::testing::Test {
protected:
  old_cluster_test() {
    world.start(1);
    world.start(2);
    world.run(10'000);
  }

  /// Returns 0 if the groups of the node differ.
  feature_level level(node_id at) {
    const auto all = world[at].host->snapshot().groups;
    const auto first = all.front().level;
    return std::ranges::count(all, first, &raft_snapshot::group::level) == 3
             ? first
             : 0;
  }

  test::member_world world;
};

TEST_F(old_cluster_test, serves_nothing_below_the_oldest_served_level) {
  ASSERT_NE(world[1].host->snapshot().groups[1].leader, 0U);
  const auto write = world.propose(1, 1, {"a"});
  const auto read = world.await(1, {1}, false);
  world.run(10'000);
  EXPECT_EQ(*write, errc::unavailable);
  EXPECT_EQ(*read, errc::unavailable);
  for (node_id id : {1U, 2U}) {
    const auto& x = *world[id].cache_validity;
    EXPECT_FALSE(x.serves() || x.has_read_lease(1) || x.leads(1));
  }
  EXPECT_EQ(level(1), first_feature_level);
  EXPECT_NE(world[1].host->snapshot().not_ready.find("Start all members"),
            std::string::npos);
}

TEST_F(old_cluster_test, changes_no_member_without_a_list) {
  EXPECT_NE(world.change(1, adding(4)).find("run `upgrade finalize`"),
            std::string::npos);
}

TEST_F(old_cluster_test, raises_itself_when_all_members_run_the_new_release) {
  world[3].program_level = oldest_served_level;
  world.start(3);
  world.run(10'000);
  EXPECT_EQ(level(1), first_feature_level);
  world.kill(3);
  world[3].program_level = newest_feature_level;
  world.start(3);
  world.run(10'000);
  for (node_id id : {1U, 2U, 3U}) {
    EXPECT_EQ(level(id), oldest_served_level);
    EXPECT_EQ(world[id].host->snapshot().not_ready, "");
    EXPECT_TRUE(world[id].cache_validity->serves());
  }
}

TEST_F(old_cluster_test,
       scenario_11_replaces_a_disk_that_was_lost_during_the_upgrade) {
  EXPECT_EQ(world.change(1, {command_kind::finalize}),
            "node 3 does not respond. Start it, or if its disk is lost, run "
            "`upgrade finalize --without 3`");
  ASSERT_EQ(world.change(1, {command_kind::finalize, 3}), "");
  world.wipe(3);
  world.start(3);
  world.run(2'000);
  EXPECT_EQ(level(1), newest_feature_level);
  world.propose(1, 1, {"a", "b"});
  EXPECT_EQ(world.members(3, 1), "") << "it returns only by `member replace`";
  world.kill(3);
  world.run(1'000);
  ASSERT_EQ(world.change(2, {command_kind::replace, 3}), "");
  world.start(3);
  world.run(5'000);
  EXPECT_EQ(world.members(3, 1), "123");
  EXPECT_EQ(world.history(3, 1), "ab");
}

TEST_F(upgrade_test, does_not_finalize_without_a_member_that_runs) {
  EXPECT_EQ(world.change(1, {command_kind::finalize, 3}),
            "node 3 is running. Use --without only for a member that is lost");
}

TEST_F(upgrade_test,
       sends_no_entry_to_a_member_that_went_back_to_the_old_version) {
  ASSERT_EQ(world.change(1, {command_kind::finalize}), "");
  world.kill(3);
  world[3].program_level = oldest_served_level;
  world.start(3);
  world.run(5'000);
  EXPECT_EQ(level(1, 1), newest_feature_level);
  EXPECT_LT(level(3, 1), newest_feature_level);
}

// -- removals -----------------------------------------------------------------

TEST_F(member_changes_test, kept_a_leaving_leader_while_all_disks_were_full) {
  ASSERT_EQ(world.change(1, adding(4)), "");
  world.wipe(4);
  world.start(4);
  world.run(10'000);
  expect_members(1, "1234");
  for (node_id id = 1; id <= 4; ++id)
    world[id].host->disk_space(disk_state::low);
  world.run(3'000);
  ASSERT_EQ(world.leaders(), "234");
  ASSERT_EQ(world.change(1, {command_kind::remove, 3}), "");
  world.run(10'000);
  EXPECT_EQ(world[1].host->snapshot().members.size(), 3U);
  EXPECT_EQ(world.members(1, 1), "124");
}

// -- snapshots ----------------------------------------------------------------

TEST_F(member_changes_test,
       scenario_9_feeds_a_voter_behind_the_log_without_the_old_leader) {
  leave_behind();
  auto id = world[3].disks[1].state().self;
  world.kill(2);
  world.start(3);
  world.run(4'000);
  world.propose(1, 1, {"e"});
  world.run(3'000);
  EXPECT_EQ(world.history(3, 1), "abcde");
  EXPECT_EQ(world[3].disks[1].state().self, id);
  EXPECT_TRUE(world[1].sending.empty());
}

TEST_F(member_changes_test, resumes_a_rate_limited_snapshot_after_a_break) {
  leave_behind();
  world[3].snapshot_rate = 2'000;
  world.start(3);
  world.run(2'000);
  auto copy = world[1].host->snapshot().members[2].copy;
  EXPECT_GT(copy.bytes_left, 0U);
  EXPECT_GT(copy.rate, 1'000U);
  EXPECT_LT(copy.rate, 4'000U);
  EXPECT_EQ(world[1].host->snapshot().missing, "node 3 is receiving snapshots");
  for (auto up : {false, true}) {
    world.link(3, 1, up);
    world.link(3, 2, up);
    world.run(20'000);
  }
  expect_members(3, "123");
  EXPECT_EQ(world[3].chunks_written,
            10 * world[3].host->snapshot().total.snapshots_installed)
    << "no chunk was sent twice";
}

TEST_F(member_changes_test, ends_a_snapshot_when_another_leader_sends_the_log) {
  leave_behind();
  world[3].snapshot_rate = 1;
  world.start(3);
  world.run(2'000);
  ASSERT_FALSE(world[3].cache_validity->serves());
  world[1].trimmed = world[2].trimmed = 0;
  for (group_id g = 0; g < 3; ++g)
    world.transfer(1, g, world.leaders()[g] == '1' ? 2 : 1);
  world.run(3'000);
  expect_members(3, "123");
  EXPECT_EQ(world[3].host->snapshot().total.snapshots_installed, 0U);
}

TEST_F(member_changes_test, rebuilds_a_quarantined_replica_under_a_new_id) {
  auto id = world[3].disks[1].state().self;
  world[3].host->set_aside(1);
  world.run(100);
  EXPECT_FALSE(world[3].cache_validity->serves());
  world.run(4'000);
  expect_members(3, "123");
  EXPECT_NE(world[3].disks[1].state().self, id);
  EXPECT_EQ(world[3].restarts, 0U);
  auto write = world.propose(3, 1, {"c"});
  world.settle();
  EXPECT_EQ(*write, errc::none);
  EXPECT_EQ(world.history(3, 1), "abc");
}

TEST_F(member_changes_test,
       proposes_again_after_a_snapshot_has_covered_its_proposal) {
  world.lanes(2, 3, false);
  auto covered = world.propose(3, 1, {"c"});
  world.settle();
  world.propose(1, 1, {"d"});
  world.settle();
  world[2].trimmed = world[2].host->core_of(1)->last() - 1;
  world.lanes(2, 3, true);
  world.run(3'000);
  EXPECT_EQ(*covered, errc::unknown);
  auto next = world.propose(3, 1, {"e"});
  world.settle();
  EXPECT_EQ(*next, errc::none);
  EXPECT_EQ(world.history(3, 1), "abcde");
}

} // namespace jindou::cluster
