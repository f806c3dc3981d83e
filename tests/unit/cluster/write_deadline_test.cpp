#include "cluster/member/heartbeat_exchange.hpp"
#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::cluster {

namespace {

/// Node 1 leads group 0.
class write_deadline_test : public ::testing::Test {
protected:
  /// Proposes `body` at node `at`, with a deadline `ms` from now.
  auto write(node_id at, const std::string& body, std::int64_t ms) {
    return world.propose(at, 0, {body}, command::append_message::declared.code,
                         world.now() + ms);
  }

  test::member_world world;
};

} // namespace

TEST_F(write_deadline_test, rejects_a_write_that_reaches_the_host_too_late) {
  world.form_cluster();
  for (const node_id at : {1U, 2U}) {
    const auto late = write(at, "late", 0);
    const auto in_time = write(at, "a", 500);
    world.settle();
    EXPECT_EQ(*late, errc::unavailable);
    EXPECT_EQ(*in_time, errc::none);
  }
  EXPECT_EQ(world.history(3, 0), "aa");
}

TEST_F(write_deadline_test, withdraws_a_queued_write_but_not_the_sends) {
  world.form_cluster();
  world.lanes(2, 1, false);
  const auto before = world.propose(2, 0, {"a"});
  const auto late = write(2, "late", 200);
  const auto after = world.propose(2, 0, {"b"});
  world.run(300);
  world.lanes(2, 1, true);
  world.run(500);
  EXPECT_EQ(*late, errc::unknown);
  EXPECT_EQ(*before, errc::none);
  EXPECT_EQ(*after, errc::none);
  EXPECT_EQ(world.history(3, 0), "ab");
}

TEST_F(write_deadline_test, counts_the_time_on_the_way_to_the_leader) {
  world.form_cluster();
  world[2].requests_stall = true;
  const auto late = write(2, "late", 500);
  const auto in_time = write(2, "a", 3'000);
  const auto send = world.propose(2, 0, {"b"});
  world.run(1'000);
  world[2].requests_stall = false;
  world.run(1'000);
  EXPECT_EQ(*late, errc::unknown);
  EXPECT_EQ(*in_time, errc::none);
  EXPECT_EQ(*send, errc::none);
  EXPECT_EQ(world.history(3, 0), "ab");
}

TEST_F(write_deadline_test, does_not_depend_on_wall_clocks) {
  world[1].clock_lead = 600'000;
  world.form_cluster();
  const auto done = write(2, "a", 500);
  world.settle();
  EXPECT_EQ(*done, errc::none);
}

TEST(forwarded_deadline_test, is_never_later_than_that_of_the_follower) {
  heartbeat_exchange leader;
  heartbeat_exchange follower;
  heartbeat x{.number = 7};
  leader.send(x, 1'000);
  // The follower's clock is 50 s ahead, and the heartbeat takes 30 ms.
  follower.take(x);
  follower.date({0, 51'030});
  const auto deadline = follower.forward(53'000);
  EXPECT_FALSE(leader.has_passed(deadline, 2'969));
  EXPECT_TRUE(leader.has_passed(deadline, 2'970));
  EXPECT_FALSE(leader.has_passed(follower.forward(no_write_deadline), 99'000));
  follower.restart();
  EXPECT_TRUE(leader.has_passed(follower.forward(53'000), 1'100));
}

} // namespace jindou::cluster
