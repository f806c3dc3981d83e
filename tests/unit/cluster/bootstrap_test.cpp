#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

#include <cstddef>

namespace jindou::cluster {

namespace {

/// Starts with a bootstrap node that has served requests as the sole voter. It
/// keeps no applied entries in memory, so learners catch up from its store.
class bootstrap_test : public ::testing::Test {
protected:
  static host_limits without_cache() {
    host_limits res;
    res.core.cache_bytes_max = 0;
    return res;
  }

  bootstrap_test() {
    world.start(1);
    world.propose(1, 1, {"a", "b"});
    world.run(100);
  }

  std::size_t voters(node_id at, group_id group = 1) {
    return world[at].host->snapshot().groups[group].members.size();
  }

  test::member_world world{3, without_cache()};
};

} // namespace

TEST_F(bootstrap_test, serves_as_sole_voter_while_no_peer_connects) {
  auto change = world.await(1, {}, true);
  world.settle();
  EXPECT_EQ(*change, errc::none);
  EXPECT_EQ(world.history(1, 1), "ab");
  EXPECT_TRUE(world[1].cache_validity->serves());
  auto x = world[1].host->snapshot();
  EXPECT_EQ(x.not_ready, "");
  EXPECT_EQ(x.missing, "node 2 is not linked, node 3 is not linked");
}

TEST(new_bootstrap_node_test, rejects_requests_until_a_majority_has_connected) {
  test::member_world world;
  world[1].needs_witnesses = true;
  world.start(1);
  auto expect = [&](errc outcome) {
    world.run(1'000);
    auto write = world.propose(1, 1, {"a"});
    auto read = world.await(1, {}, false);
    world.settle();
    EXPECT_EQ(*write, outcome);
    EXPECT_EQ(*read, outcome);
    EXPECT_EQ(world[1].cache_validity->serves(), outcome == errc::none);
    EXPECT_EQ(world[1].host->snapshot().not_ready.empty(),
              outcome == errc::none);
  };
  expect(errc::unavailable);
  auto slots = world.propose(1, 0, {"slots"});
  world.settle();
  EXPECT_EQ(*slots, errc::none);
  EXPECT_EQ(world[1].host->ready_groups(), 3U)
    << "startup waits until all groups are ready";
  world.start(2);
  expect(errc::none);
  world.kill(2);
  expect(errc::none);
}

TEST_F(bootstrap_test, keeps_a_learner_until_all_members_are_there) {
  world.start(2);
  world.run(2'000);
  EXPECT_EQ(world.history(2, 1), "ab");
  EXPECT_EQ(voters(1), 1U);
  EXPECT_FALSE(world[2].cache_validity->serves());
  EXPECT_FALSE(world[2].cache_validity->has_read_lease(1));
  EXPECT_EQ(world[2].host->snapshot().not_ready,
            "not yet a member in 3 of 3 groups");
}

TEST_F(bootstrap_test, promotes_both_learners_and_keeps_its_read_lease) {
  world.start(2);
  world.start(3);
  for (int i = 0; i < 40; ++i) {
    world.run(50);
    EXPECT_TRUE(world[1].cache_validity->has_read_lease(1));
  }
  for (node_id id : {1U, 2U, 3U}) {
    EXPECT_EQ(voters(id), 3U);
    EXPECT_EQ(world.history(id, 1), "ab");
    EXPECT_TRUE(world[id].cache_validity->serves());
    EXPECT_EQ(world[id].host->snapshot().missing, "");
  }
}

TEST_F(bootstrap_test, is_sole_voter_after_a_crash_loses_the_entry) {
  world[1].disk_hangs = true;
  world.start(2);
  world.start(3);
  world.run(500);
  ASSERT_FALSE(world[1].writes.empty());
  world.kill(1);
  world.run(3'000);
  EXPECT_EQ(world.leaders(), "---");
  world[1].disk_hangs = false;
  world.form_cluster();
}

TEST_F(bootstrap_test, needs_a_quorum_once_the_entry_is_durable) {
  world[1].disk_hangs = true;
  world.start(2);
  world.start(3);
  world.run(500);
  world[1].disk_hangs = false;
  world.turn(1);
  for (node_id id : {1U, 2U, 3U})
    world.kill(id);
  world.start(1);
  world.run(3'000);
  EXPECT_EQ(world.leaders(), "---");
  world.start(2);
  world.run(3'000);
  EXPECT_EQ(voters(2), 3U);
}

TEST_F(bootstrap_test, former_learners_lead_without_the_bootstrap_node) {
  world.start(2);
  world.start(3);
  while (voters(2) == 0)
    world.run(50);
  world.kill(1);
  world.propose(3, 1, {"c"});
  world.run(2'000);
  EXPECT_EQ(world.history(2, 1), "abc");
}

TEST_F(bootstrap_test, reads_no_old_entry_for_learners_with_a_copy) {
  for (node_id id : {2U, 3U}) {
    for (group_id g = 0; g < 3; ++g) {
      const auto& from = world[1].disks[g];
      raft::hard_state term{from.state().hs.term, 0};
      world[id].disks[g].execute({g, 1, term, {}, from.entries()});
    }
  }
  world.form_cluster();
  EXPECT_EQ(world[1].fetches, 0U);
  EXPECT_EQ(world.history(3, 1), "ab");
}

TEST_F(bootstrap_test, does_not_bootstrap_while_its_log_is_unreadable) {
  world[1].unreadable = true;
  world.start(2);
  world.start(3);
  world.run(3'000);
  EXPECT_EQ(voters(1, 0), 1U);
  EXPECT_LE(world[1].fetches, 4 * 2 * 3U)
    << "one read per second for each peer and group";
  EXPECT_EQ(world[1].alarms.size(), 3U);
  world[1].unreadable = false;
  world.form_cluster();
}

TEST_F(bootstrap_test, moves_leadership_if_old_entries_are_unreadable) {
  world.form_cluster();
  world.kill(3);
  world.propose(1, 0, {"c", "d"});
  world.settle();
  world[1].unreadable = true;
  world.start(3);
  world.run(3'000);
  EXPECT_EQ(world.history(3, 0), "cd");
  EXPECT_EQ(world.leaders(), "223");
}

} // namespace jindou::cluster
