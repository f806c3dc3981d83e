#include "cluster/member/readiness.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

/// Returns true if the node accepts clients when two groups are healthy and the
/// third is in the given state.
bool serves_with(readiness& x, const readiness::sample& third,
                 std::int64_t now) {
  x.note(0, {.has_leader = true, .has_read_lease = true}, now);
  x.note(1, {.has_leader = true, .has_read_lease = true}, now);
  x.note(2, third, now);
  x.judge(now);
  return x.serves();
}

} // namespace

TEST(readiness_test, accepts_no_clients_until_it_has_caught_up) {
  readiness x{3};
  readiness::sample third{.has_leader = true, .commit = 9};
  EXPECT_FALSE(serves_with(x, third, 0));
  EXPECT_FALSE(serves_with(x, third, 5'000));
  third.applied = 9;
  third.commit = 99;
  EXPECT_FALSE(serves_with(x, third, 6'000));
  EXPECT_EQ(x.not_ready(), "catching up in 1 of 3 groups");
  third.applied = 99;
  third.has_read_lease = true;
  EXPECT_TRUE(serves_with(x, third, 7'000));
}

TEST(readiness_test, starts_without_a_leaderless_group_and_tolerates_a_lag) {
  readiness x{3};
  EXPECT_TRUE(serves_with(x, {}, 0));
  const readiness::sample third{.has_leader = true, .commit = 9};
  EXPECT_TRUE(serves_with(x, third, 1'000));
  EXPECT_FALSE(serves_with(x, third, 6'000));
}

TEST(readiness_test, tolerates_an_election_and_skips_a_leaderless_group) {
  readiness x{3};
  serves_with(x, {.has_read_lease = true}, 0);
  serves_with(x, {}, 1'500);
  EXPECT_EQ(x.not_ready(), "");
  EXPECT_FALSE(x.given_up(2));
  EXPECT_TRUE(serves_with(x, {}, 5'000));
  EXPECT_EQ(x.not_ready(), "no leader in 1 of 3 groups");
  EXPECT_TRUE(x.given_up(2));
}

TEST(readiness_test, only_a_sole_voter_serves_with_a_quarantined_group) {
  readiness x{3};
  EXPECT_FALSE(serves_with(x, {.quarantined = true}, 0));
  x.note(0, {.sole_voter = true, .has_read_lease = true}, 0);
  x.note(1, {.sole_voter = true, .has_read_lease = true}, 0);
  x.judge(0);
  EXPECT_TRUE(x.serves());
}

} // namespace jindou::cluster
