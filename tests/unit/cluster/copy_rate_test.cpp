#include "cluster/member/snapshots/copy_rate.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(copy_rate_test, keeps_to_its_limit_and_measures_the_rate) {
  copy_rate rate;
  rate.limit(1'000'000);
  std::size_t total = 0;
  for (std::int64_t now = 0; now <= 10'000; now += 50) {
    while (auto bytes = rate.take(512 << 10, now)) {
      total += bytes;
      rate.settle(bytes, bytes, now);
    }
  }
  EXPECT_NEAR(static_cast<double>(total), 10e6, 0.2e6);
  EXPECT_NEAR(static_cast<double>(rate.measured(10'000)), 1e6, 0.15e6);
  EXPECT_EQ(rate.measured(20'000), 0U);
}

TEST(copy_rate_test, saves_up_only_a_short_burst_while_idle) {
  copy_rate rate;
  rate.limit(1'000'000);
  std::size_t total = 0;
  while (auto bytes = rate.take(512 << 10, 3'600'000))
    total += bytes;
  EXPECT_EQ(total, 200'000U);
}

TEST(copy_rate_test, grants_everything_without_a_limit) {
  copy_rate rate;
  EXPECT_EQ(rate.take(512 << 10, 0) + rate.take(512 << 10, 0), 1U << 20);
}

} // namespace jindou::cluster
