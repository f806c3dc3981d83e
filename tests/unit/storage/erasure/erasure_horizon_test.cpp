#include "storage/chat/history/retention/erasure_horizon.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

TEST(erasure_horizon_test, follows_the_clock_while_everything_is_saved) {
  erasure_horizon x;
  EXPECT_EQ(x.listed_to_ms(), 0);
  x.observe(100, {{1, {.awaited = 5, .saved = 5}}});
  EXPECT_EQ(x.listed_to_ms(), 100);
}

TEST(erasure_horizon_test, waits_for_a_state_checkpoint_however_late_it_is) {
  erasure_horizon x;
  x.observe(100, {{1, {.awaited = 5, .saved = 4}}, {2, {}}});
  x.observe(900'000, {{1, {.awaited = 8, .saved = 4}}, {2, {}}});
  EXPECT_EQ(x.listed_to_ms(), 0);
  x.observe(900'100, {{1, {.awaited = 9, .saved = 5}}, {2, {}}});
  EXPECT_EQ(x.listed_to_ms(), 100);
}

TEST(erasure_horizon_test, waits_for_the_trim_but_not_for_later_ones) {
  erasure_horizon x;
  x.observe(100, {{1, {.awaited = 5, .saved = 4}}});
  x.observe(200, {{1, {.awaited = 6, .saved = 6, .trim_goal = 5}}});
  EXPECT_EQ(x.listed_to_ms(), 0);
  x.observe(300,
            {{1, {.awaited = 9, .saved = 9, .trim_goal = 8, .trimmed = 5}}});
  EXPECT_EQ(x.listed_to_ms(), 100);
}

TEST(erasure_horizon_test, is_urgent_until_a_sweep_has_covered_a_deletion) {
  erasure_horizon x;
  x.observe(100, {{1, {.trim_goal = 5, .trimmed = 5}}});
  EXPECT_FALSE(x.is_urgent());
  for (const raft::log_index trimmed : {5U, 9U}) {
    x.observe(200, {{1, {.trimmed = trimmed, .deleted = 8}}});
    EXPECT_TRUE(x.is_urgent());
    x.begin_sweep();
    EXPECT_TRUE(x.is_urgent());
    x.begin_sweep();
    EXPECT_FALSE(x.is_urgent());
  }
  x.observe(300, {{1, {.trimmed = 20, .deleted = 8}}});
  EXPECT_FALSE(x.is_urgent());
}

TEST(erasure_horizon_test, does_not_wait_for_a_quarantined_replica) {
  erasure_horizon x;
  x.observe(100, {{1, {.awaited = 5, .saved = 4}}});
  x.observe(200, {});
  EXPECT_EQ(x.listed_to_ms(), 200);
}

} // namespace jindou::storage
