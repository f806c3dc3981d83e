#include "cluster/member/reads/read_lease.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(read_lease_test, starts_at_the_heartbeat_that_a_majority_confirmed) {
  read_lease x{5, 0};
  x.lead(2, 0);
  x.answered(1, 300);
  EXPECT_LT(x.leader_lease_end(), 0);
  x.answered(2, 100);
  EXPECT_EQ(x.leader_lease_end(), 850);
  EXPECT_EQ(x.give(3, 7, 400, 400).ms, 450);
  x.lead(3, 500);
  EXPECT_LT(x.leader_lease_end(), 0)
    << "confirmations count only in their term";
}

TEST(read_lease_test, begins_when_the_index_that_came_with_it_is_applied) {
  read_lease x{3, 1};
  x.take({2, 7, 500}, 2, 100);
  x.take({2, 9, 500}, 2, 200);
  EXPECT_LT(x.until(), 0);
  x.applied(1, 8);
  EXPECT_EQ(x.until(), 600);
  x.take({1, 8, 700}, 2, 300);
  EXPECT_EQ(x.until(), 600) << "the grant is from an earlier term";
  x.take({2, 8, 60'000}, 2, 300);
  EXPECT_EQ(x.until(), 1'050) << "a grant is capped at the lease duration";
}

TEST(read_lease_test, lagging_follower_gets_none_and_blocks_no_change) {
  read_lease x{3, 0};
  x.lead(2, 0);
  x.applied(0, 7);
  x.applied(1, 7);
  for (std::int64_t now = 0; now <= 2'000; now += 100) {
    x.answered(1, now);
    x.renew(7, now);
    EXPECT_EQ(x.give(2, 7, now, now).ms, now <= 1'000 ? 750 : 0);
    EXPECT_EQ(x.visible_index(), now < 2'000 ? 0U : 7U);
  }
  x.applied(2, 7);
  EXPECT_EQ(x.give(2, 9, 2'000, 2'000).ms, 750);
}

TEST(read_lease_test, slow_follower_gets_one_only_if_it_keeps_up) {
  read_lease x{3, 0};
  x.lead(2, 0);
  x.answered(1, 300);
  EXPECT_GT(x.give(2, 7, 0, 0, true).ms, 0);
  EXPECT_EQ(x.give(2, 7, 300, 300, true).ms, 0);
  x.applied(2, 7);
  EXPECT_GT(x.give(2, 9, 400, 400, true).ms, 0);
}

} // namespace jindou::cluster
