#include "messages/pools/activity.hpp"

#include <gtest/gtest.h>

namespace jindou {

namespace {

constexpr std::int64_t second = 1'000'000'000;

/// Simulates one scheduler run that starts at `now_ns`, takes `busy_ns` and
/// handles `n` events.
void turn(activity& x, std::int64_t now_ns, std::uint64_t n,
          std::uint64_t busy_ns) {
  x.begin_turn(now_ns);
  x.handled += n;
  x.busy_ns += busy_ns;
  x.running_since_ns = 0;
}

} // namespace

TEST(activity_test, reports_the_rate_of_the_last_second) {
  activity x;
  // Simulate ten runs per second, each with 20 events in 25 ms.
  for (auto i = 0; i < 30; ++i)
    turn(x, 100 * second + i * second / 10, 20, 25'000'000);
  auto got = x.recent(103 * second);
  EXPECT_NEAR(got.events, 200, 25);
  EXPECT_NEAR(got.busy, 0.25, 0.03);
}

TEST(activity_test, forgets_what_an_idle_actor_did_long_ago) {
  activity x;
  turn(x, 100 * second, 1'000, second / 2);
  EXPECT_NEAR(x.recent(101 * second).events, 1'000, 1);
  EXPECT_NEAR(x.recent(200 * second).events, 10, 1);
  turn(x, 200 * second, 1, 0);
  EXPECT_LT(x.recent(200 * second + 1).events, 11);
}

TEST(activity_test, counts_a_turn_that_does_not_end_as_busy) {
  activity x;
  turn(x, 100 * second, 1, 0);
  x.begin_turn(102 * second);
  EXPECT_NEAR(x.recent(106 * second).busy, 1, 0.01);
}

} // namespace jindou
