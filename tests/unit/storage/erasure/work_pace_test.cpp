#include "storage/retention/work_pace.hpp"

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

} // namespace jindou::storage
