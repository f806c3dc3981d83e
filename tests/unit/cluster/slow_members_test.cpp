#include "messages/peers/member_request.hpp"
#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

class slow_members_test : public ::testing::Test {
protected:
  void SetUp() override {
    world.form_cluster();
  }

  /// Delays what node 3 receives and sends.
  void slow_down_node_3(std::int64_t in_ms, std::int64_t out_ms) {
    for (const node_id id : {1U, 2U}) {
      world.delay(id, 3, in_ms);
      world.delay(3, id, out_ms);
    }
  }

  /// Returns the sum of the terms, which each election increases.
  raft::term_t terms() {
    raft::term_t res = 0;
    for (group_id g = 0; g < 3; ++g)
      res += world[1].host->core_of(g)->term();
    return res;
  }

  /// Checks that a write to the group of node 3 is visible within 5 s.
  void expect_service() {
    const auto end = world.now() + 5'000;
    const auto wait_for = [&](const test::member_world::outcome& x) {
      while (!*x && world.now() < end)
        world.run(50);
      EXPECT_EQ(*x, errc::none);
    };
    wait_for(world.propose(1, 2, {"a"}));
    wait_for(world.await(1, {2}, true));
  }

  test::member_world world;
};

} // namespace

TEST_F(slow_members_test, replaces_a_leader_that_receives_slowly) {
  slow_down_node_3(500, 0);
  world.run(4'000);
  EXPECT_EQ(world.leaders(), "121");
  const auto before = terms();
  slow_down_node_3(800, 0);
  world.run(5'000);
  expect_service();
  EXPECT_EQ(terms(), before);
  slow_down_node_3(0, 0);
  world.run(5'000);
  EXPECT_EQ(world.leaders(), "123");
}

TEST_F(slow_members_test, replaces_a_leader_whose_delay_keeps_growing) {
  const auto sent = world.now();
  for (std::int64_t ms = 0; world.leaders() != "121"; ms += 40) {
    ASSERT_LT(world.now() - sent, 4'000);
    slow_down_node_3(0, ms);
    world.run(50);
  }
  expect_service();
}

TEST_F(slow_members_test, slow_leader_has_no_lease_when_another_is_elected) {
  slow_down_node_3(0, 500);
  const auto term = world[3].host->core_of(2)->term();
  while (world[1].host->core_of(2)->term() == term) {
    ASSERT_LT(world.now(), 10'000);
    ASSERT_FALSE(world[1].host->snapshot().missing.contains("aside"));
    world.run(50);
  }
  EXPECT_FALSE(world[3].host->core_of(2)->leads());
  EXPECT_FALSE(world[3].cache_validity->has_read_lease(2));
}

TEST_F(slow_members_test, lets_an_operator_stop_the_slow_member) {
  slow_down_node_3(500, 0);
  world.run(5'000);
  EXPECT_EQ(why_not_stop(world[1].host->snapshot(), 3), "");
}

TEST_F(slow_members_test, one_slow_link_moves_the_groups_to_the_third_member) {
  world.delay(1, 3, 500);
  world.run(4'000);
  EXPECT_EQ(world.leaders(), "222");
}

TEST_F(slow_members_test, follows_a_slow_leader_if_no_other_majority_exists) {
  slow_down_node_3(500, 0);
  world.kill(2);
  world.run(10'000);
  EXPECT_EQ(world.leaders().back(), '3');
  expect_service();
}

TEST_F(slow_members_test, keeps_the_leaders_if_all_links_are_slow) {
  const auto before = terms();
  slow_down_node_3(200, 200);
  world.delay(1, 2, 200);
  world.delay(2, 1, 200);
  world.run(20'000);
  EXPECT_EQ(terms(), before);
}

TEST_F(slow_members_test, returns_no_group_between_the_writes_of_a_slow_disk) {
  for (int i = 0; i < 3; ++i) {
    world[3].disk_hangs = true;
    world.propose(1, 0, {"a"});
    world.run(900);
    world[3].disk_hangs = false;
    world.run(2'000);
    EXPECT_EQ(world.leaders(), "121");
  }
  world.run(30'000);
  EXPECT_EQ(world.leaders(), "123");
}

} // namespace jindou::cluster
