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

TEST_F(upgrade_test, keeps_the_first_level_until_it_is_finalized) {
  world.run(10'000);
  EXPECT_EQ(level(1, 0), first_feature_level);
  EXPECT_EQ(world[1].list, nullptr);
  EXPECT_NE(world.change(1, adding(4)).find("run `upgrade finalize`"),
            std::string::npos);
  EXPECT_EQ(world.change(1, {command_kind::finalize}), "");
  world.run(200);
  for (group_id g = 0; g < 3; ++g)
    EXPECT_EQ(level(3, g), newest_feature_level);
  EXPECT_EQ(world.change(3, {command_kind::finalize}), "");
}

TEST_F(upgrade_test, does_not_finalize_while_a_member_is_old_or_silent) {
  world.kill(3);
  world.run(3'000);
  EXPECT_EQ(world.change(1, {command_kind::finalize}),
            "node 3 does not respond. Start it, or if its disk is lost, run "
            "`upgrade finalize --without 3`");
  world[3].program_level = first_feature_level;
  world.start(3);
  world.run(1'000);
  EXPECT_EQ(world.change(1, {command_kind::finalize}),
            "node 3 still runs an older version. Upgrade it first");
  EXPECT_EQ(world.change(1, {command_kind::finalize, 3}),
            "node 3 is running. Use --without only for a member that is lost");
}

TEST_F(upgrade_test,
       sends_no_entry_to_a_member_that_went_back_to_the_old_version) {
  ASSERT_EQ(world.change(1, {command_kind::finalize}), "");
  world.kill(3);
  world[3].program_level = first_feature_level;
  world.start(3);
  world.run(5'000);
  EXPECT_EQ(level(1, 1), newest_feature_level);
  EXPECT_EQ(level(3, 1), first_feature_level);
}

TEST_F(upgrade_test,
       scenario_11_replaces_a_disk_that_was_lost_during_the_upgrade) {
  lose_disk(3);
  ASSERT_EQ(world.change(1, {command_kind::finalize, 3}), "");
  world.start(3);
  world.run(2'000);
  EXPECT_EQ(world.members(3, 1), "") << "it returns only by `member replace`";
  world.kill(3);
  world.run(1'000);
  ASSERT_EQ(world.change(2, {command_kind::replace, 3}), "");
  world.start(3);
  world.run(5'000);
  expect_members(3, "123");
  EXPECT_EQ(world.history(3, 1), "ab");
}

// -- members ------------------------------------------------------------------

TEST_F(member_changes_test,
       scenario_1_replaces_a_lost_disk_and_survives_another_loss) {
  for (int i = 0; i < 5; ++i) {
    world.kill(3);
    world.start(3);
  }
  world.run(2'000);
  world.propose(3, 1, {"c"});
  world.settle();
  lose_disk(3);
  ASSERT_EQ(world.change(1, {command_kind::replace, 3}), "");
  world.start(3);
  world.run(5'000);
  expect_members(3, "123");
  EXPECT_EQ(world[3].boot, 7U);
  world.kill(1);
  auto write = world.propose(3, 1, {"d"});
  world.run(4'000);
  EXPECT_EQ(*write, errc::none);
  EXPECT_EQ(world.history(3, 1), "abcd");
}

TEST_F(member_changes_test, grows_to_seven_and_shrinks_to_one) {
  for (node_id id = 4; id <= 7; ++id) {
    ASSERT_EQ(world.change(1, adding(id)), "");
    world.wipe(id);
    world.start(id);
  }
  EXPECT_EQ(world.change(1, adding(8)),
            "a cluster has at most 7 members. Remove a member first");
  world.run(6'000);
  expect_members(7, "1234567");
  for (node_id id = 1; id <= 6; ++id) {
    ASSERT_EQ(world.change(7, {command_kind::remove, id}), "");
    world.run(5'000);
    EXPECT_TRUE(world[id].removed) << id;
    world.kill(id);
  }
  expect_members(7, "7");
  world.propose(7, 1, {"c"});
  world.settle();
  EXPECT_EQ(world.history(7, 1), "abc");
  EXPECT_EQ(world.change(7, {command_kind::remove, 7}),
            "Raft group 0 would have no working majority: no other member is a "
            "voter yet");
}

TEST_F(member_changes_test, rejects_a_removal_that_leaves_no_majority) {
  world.kill(3);
  world.run(3'000);
  EXPECT_EQ(
    world.change(1, {command_kind::remove, 2}),
    "Raft group 0 would have no working majority: node 3 is down or behind");
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 2),
            "3 of 3 Raft groups would have no majority without node 2. Node 3 "
            "is down or behind");
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 3), "");
}

TEST_F(member_changes_test,
       scenario_2_a_removed_member_stays_removed_after_all_restart) {
  world.kill(3);
  world.run(3'000);
  ASSERT_EQ(world.change(1, {command_kind::remove, 3}), "");
  world.run(3'000);
  world.kill(1);
  world.kill(2);
  for (node_id id : {3U, 1U, 2U})
    world.start(id);
  world.run(5'000);
  expect_members(1, "12");
  expect_members(2, "12");
  EXPECT_TRUE(world[3].removed);
}

TEST_F(member_changes_test, scenario_3_a_removal_in_the_minority_is_undone) {
  world.link(1, 2, false);
  world.link(1, 3, false);
  EXPECT_NE(world.change(1, {command_kind::remove, 3}), "");
  world.link(1, 2, true);
  world.link(1, 3, true);
  world.run(5'000);
  expect_members(1, "123");
}

TEST_F(member_changes_test,
       removes_a_member_only_after_its_read_lease_has_ended) {
  world.link(3, 2, false);
  world.link(3, 1, false);
  ASSERT_EQ(world.change(1, {command_kind::remove, 3}), "");
  while (world.members(1, 0) == "123")
    world.run(50);
  EXPECT_FALSE(world[3].cache_validity->has_read_lease(0));
}

TEST_F(member_changes_test,
       applies_two_concurrent_requests_one_after_the_other) {
  std::optional<result<std::string>> first;
  world[2].host->change(
    adding(4), make_reply<std::string>([&](const auto& x) { first = x; }));
  EXPECT_EQ(world.change(3, adding(5)), "");
  world.run(200);
  ASSERT_TRUE(first && *first);
  EXPECT_EQ(**first, "");
  EXPECT_EQ(world[1].host->snapshot().members.size(), 5U);
}

TEST_F(member_changes_test,
       scenario_12_removes_a_new_member_that_dies_at_any_step) {
  for (std::int64_t ms = 0; ms <= 1'500; ms += 100) {
    ASSERT_EQ(world.change(1, adding(4)), "") << ms;
    world.wipe(4);
    world.start(4);
    world.run(ms);
    world.kill(4);
    world.run(3'000);
    ASSERT_EQ(world.change(2, {command_kind::remove, 4}), "") << ms;
    world.run(3'000);
    expect_members(1, "123");
  }
}

TEST_F(member_changes_test, cancels_a_replacement_before_the_new_node_arrives) {
  world.kill(3);
  world.run(3'000);
  ASSERT_EQ(world.change(1, {command_kind::replace, 3}), "");
  EXPECT_EQ(world[2].host->snapshot().members[2].blocked,
            "node 3 has not connected with an empty data directory");
  ASSERT_EQ(world.change(1, {command_kind::cancel, 3}), "");
  world.start(3);
  world.run(2'000);
  expect_members(3, "123");
}

TEST_F(member_changes_test, a_node_does_not_exit_for_a_cancelled_replacement) {
  world.kill(3);
  world.run(3'000);
  ASSERT_EQ(world.change(1, {command_kind::replace, 3}), "");
  const auto outdated = world[1].host->snapshot().list;
  ASSERT_EQ(world.change(1, {command_kind::cancel, 3}), "");
  world.start(3);
  world[3].host->learn(outdated);
  world.run(2'000);
  EXPECT_FALSE(world[3].removed);
  expect_members(3, "123");
}

TEST_F(member_changes_test, stores_a_new_list_with_the_next_entries) {
  world.kill(3);
  world.run(3'000);
  ASSERT_EQ(world.change(1, {command_kind::replace, 3}), "");
  ASSERT_EQ(world.change(1, {command_kind::cancel, 3}), "");
  const auto cancelled = world[1].host->snapshot().list;
  world.start(3);
  world.run(2'000);
  world.propose(2, 1, {"a"});
  world.run(500);
  for (const node_id id : {1U, 2U, 3U}) {
    ASSERT_NE(world[id].list, nullptr) << id;
    EXPECT_EQ(*world[id].list, *cancelled) << id;
  }
}

TEST_F(member_changes_test, cancels_a_removal_that_has_begun) {
  ASSERT_EQ(world.change(1, {command_kind::remove, 3}), "");
  while (world.members(1, 0) == "123")
    world.run(50);
  ASSERT_EQ(world.change(1, {command_kind::cancel, 3}), "");
  world.run(5'000);
  expect_members(3, "123");
  EXPECT_FALSE(world[3].removed);
}

TEST_F(member_changes_test, counts_a_member_that_is_behind_as_missing) {
  world[3].applier_hangs = true;
  world.propose(1, 0, {"x"});
  world.run(2'000);
  EXPECT_EQ(world[1].host->snapshot().missing, "node 3 is behind");
  EXPECT_NE(why_not_stop(world[1].host->snapshot(), 2), "");
}

// A member that restarts at a new address is in this state until the other
// members resolve its name again.
TEST_F(member_changes_test, keeps_the_only_member_that_reaches_both_others) {
  world.link(2, 3, false);
  world.run(20'000);
  ASSERT_EQ(world.leaders(), "111");
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 1),
            "3 of 3 Raft groups would have no majority without node 1. Some "
            "links between the other members are down");
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 2), "");
  EXPECT_EQ(why_not_stop(world[3].host->snapshot(), 2), "");
  world.link(2, 3, true);
  world.run(20'000);
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 1), "");
}

// A stopping member still votes for some seconds, while it closes its clients.
TEST_F(member_changes_test, does_not_count_on_a_member_that_is_stopping) {
  world.hand_over(3);
  world.run(2'000);
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 1),
            "3 of 3 Raft groups would have no majority without node 1. Node 3 "
            "is stopping, or has a disk or clock problem");
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 3), "");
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
