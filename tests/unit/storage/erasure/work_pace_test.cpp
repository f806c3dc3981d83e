#include "storage/chat/history/retention/work_pace.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

TEST(work_pace_test, takes_larger_steps_at_a_higher_rate_up_to_a_limit) {
  EXPECT_EQ(work_pace{100}.removed_rows(), 32U);
  EXPECT_EQ(work_pace{20'000}.removed_rows(), 200U);
  EXPECT_EQ(work_pace{1'000'000}.removed_rows(), 256U);
  EXPECT_EQ(work_pace{100}.erased_bytes(), 32U << 10);
  EXPECT_EQ(work_pace{20'000}.erased_bytes(), 128'000U);
  EXPECT_EQ(work_pace{1'000'000}.erased_bytes(), 128U << 10);
}

TEST(work_pace_test, makes_up_only_for_a_short_delay) {
  using namespace std::chrono_literals;
  const work_pace pace{1'000};
  const work_pace::time_point due{1h};
  EXPECT_EQ(pace.next(due, due, 50), due + 50ms);
  EXPECT_EQ(pace.next(due, due + 15ms, 50), due + 50ms);
  EXPECT_EQ(pace.next(due, due + 10s, 50), due + 10s + 30ms);
}

struct large_step_test : testing::Test, test::erasure_world {};

TEST_F(large_step_test, splits_a_large_step_into_valid_commands) {
  fill(1, 150);
  hide("a");
  hide("b");
  retain(); // trims the log
  node.compact();
  terms.step_rows = 200;
  stored_history store{node.connect()};
  ASSERT_TRUE(work.look(store, terms, false));
  std::size_t largest = 0;
  while (work.busy()) {
    const auto step = *work.step(store, terms);
    largest = std::max(largest, step.rows);
    for (const auto& x : step.commands)
      EXPECT_EQ(run(x).error, errc::none);
  }
  EXPECT_GT(largest, 150U);
  EXPECT_LE(largest, 200U);
  node.compact();
  sweep();
  EXPECT_EQ(rows_with("........"), 0);
}

} // namespace jindou::storage
