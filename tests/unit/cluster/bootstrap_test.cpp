#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

class bootstrap_test : public ::testing::Test {
protected:
  test::member_world world{3, {}, test::first_data::none};
};

/// Starts with node 1, which has served as a single node. It keeps no applied
/// entries in memory, so new members catch up from its store.
class growth_test : public ::testing::Test {
protected:
  static host_limits without_cache() {
    host_limits res;
    res.core.cache_bytes_max = 0;
    return res;
  }

  growth_test() {
    world.start(1);
    world.run(500);
    world.propose(1, 1, {"a", "b"});
    world.run(200);
  }

  test::member_world world{3, without_cache(), test::first_data::single_node};
};

} // namespace

TEST_F(bootstrap_test, acknowledges_nothing_until_all_members_have_met) {
  world.start(1);
  world.start(2);
  world.run(5'000);
  auto write = world.propose(1, 1, {"a"});
  world.settle();
  EXPECT_EQ(*write, errc::unavailable);
  for (node_id id : {1U, 2U}) {
    EXPECT_FALSE(world[id].cache_validity->serves());
    EXPECT_EQ(world[id].host->snapshot().not_ready,
              "a new cluster waits for node 3");
  }
  world.form_cluster();
  auto status = world[3].host->snapshot();
  EXPECT_EQ(status.not_ready + status.missing, "");
  EXPECT_EQ(status.list->all.size(), 3U);
  EXPECT_EQ(status.groups[2].level, newest_feature_level);
  EXPECT_EQ(world[3].restarts, 0U);
}

TEST_F(bootstrap_test, starts_again_after_a_crash_loses_the_first_entries) {
  world[1].disk_hangs = true;
  for (node_id id : {1U, 2U, 3U})
    world.start(id);
  world.run(500);
  ASSERT_FALSE(world[1].writes.empty());
  world.kill(1);
  world.run(3'000);
  EXPECT_EQ(world.members(2, 0), "");
  world[1].disk_hangs = false;
  world.form_cluster();
}

TEST_F(bootstrap_test, continues_without_the_first_node) {
  for (node_id id : {1U, 2U, 3U})
    world.start(id);
  while (world.members(2, 1).empty())
    world.run(50);
  world.kill(1);
  world.run(3'000);
  world.propose(3, 1, {"c"});
  world.settle();
  EXPECT_EQ(world.history(2, 1), "c");
}

TEST_F(bootstrap_test, an_empty_first_node_creates_no_second_cluster) {
  world.form_cluster();
  world.kill(1);
  world.wipe(1);
  world.start(1);
  world.run(5'000);
  EXPECT_EQ(world.members(1, 1), "");
  EXPECT_FALSE(world[1].cache_validity->serves());
}

TEST_F(growth_test, serves_alone_while_no_peer_connects) {
  auto change = world.await(1, {}, true);
  world.settle();
  EXPECT_EQ(*change, errc::none);
  EXPECT_EQ(world.history(1, 1), "ab");
  auto x = world[1].host->snapshot();
  EXPECT_EQ(x.not_ready, "");
  EXPECT_EQ(x.missing, "node 2 is not linked, node 3 is not linked");
}

TEST_F(growth_test, never_depends_on_a_single_other_voter_for_long) {
  world.start(2);
  world.run(3'000);
  EXPECT_EQ(world.history(2, 1), "ab");
  EXPECT_EQ(world.members(1, 1), "1(2)");
  EXPECT_FALSE(world[2].cache_validity->serves());
  EXPECT_FALSE(world[2].cache_validity->has_read_lease(1));
  EXPECT_EQ(world[1].host->snapshot().members[1].blocked,
            "it becomes a voter together with node 3, which is not running");
}

TEST_F(growth_test, scenario_15_keeps_everything_when_the_first_node_is_lost) {
  world.start(2);
  world.start(3);
  for (int i = 0; i < 60; ++i) {
    world.run(50);
    EXPECT_TRUE(world[1].cache_validity->has_read_lease(1));
  }
  EXPECT_EQ(world[3].host->snapshot().missing, "");
  world.kill(1);
  world.propose(3, 1, {"c"});
  world.run(3'000);
  EXPECT_EQ(world.members(2, 1), "123");
  EXPECT_EQ(world.history(2, 1), "abc");
}

TEST_F(growth_test, reads_no_old_entry_for_new_members_with_a_copy) {
  for (node_id id : {2U, 3U}) {
    for (group_id g = 0; g < 3; ++g) {
      const auto& from = world[1].disks[g];
      raft::hard_state term{from.state().hs.term, 0};
      world[id].disks[g].execute({g, 1, term, {}, from.entries()});
    }
  }
  world[1].trimmed = 4;
  world.start(2);
  world.start(3);
  world.run(3'000);
  EXPECT_EQ(world[3].chunks_written, 0U);
  EXPECT_EQ(world.members(3, 1), "123");
  EXPECT_EQ(world.history(3, 1), "ab");
}

TEST_F(growth_test, sends_a_snapshot_if_its_log_stays_unreadable) {
  world[1].unreadable = true;
  world.start(2);
  world.start(3);
  world.run(3'000);
  EXPECT_EQ(world.members(1, 1), "1(2)(3)");
  EXPECT_LE(world[1].fetches, 4 * 2 * 3U)
    << "one read per second for each peer and group";
  world.run(10'000);
  EXPECT_EQ(world.members(1, 1), "123");
  EXPECT_EQ(world.history(3, 1), "ab");
}

TEST_F(growth_test, moves_leadership_if_old_entries_are_unreadable) {
  world.start(2);
  world.start(3);
  world.run(3'000);
  world.kill(3);
  world.propose(1, 0, {"c", "d"});
  world.settle();
  world[1].unreadable = true;
  world.start(3);
  world.run(4'000);
  EXPECT_EQ(world.history(3, 0), "cd");
  EXPECT_EQ(world.leaders().front(), '2');
  EXPECT_EQ(world[3].chunks_written, 0U);
}

} // namespace jindou::cluster
