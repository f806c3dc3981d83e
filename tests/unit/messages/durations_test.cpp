#include "messages/metrics/durations.hpp"

#include <gtest/gtest.h>

namespace jindou::durations {

TEST(durations_test, puts_every_duration_between_the_ends_of_its_bucket) {
  std::uint64_t last = 0;
  for (std::uint64_t units = 0; units < 100'000; ++units) {
    auto i = bucket_of(units);
    EXPECT_LT(units, end_of(i));
    if (i > 0) {
      EXPECT_GE(units, end_of(i - 1));
    }
    EXPECT_GE(i, last);
    last = i;
  }
  EXPECT_EQ(bucket_of(~std::uint64_t{0}), counts{}.size() - 1);
}

TEST(durations_test, ends_a_bucket_at_every_power_of_two) {
  for (unsigned i = 0; i < 26; ++i) {
    auto power = std::uint64_t{1} << i;
    EXPECT_EQ(bucket_of(power), bucket_of(power - 1) + 1) << power;
  }
}

TEST(durations_test, knows_how_many_were_shorter) {
  counts x{};
  for (std::uint64_t units : {0, 3, 4, 100, 200})
    ++x[bucket_of(units)];
  EXPECT_EQ(below(x, 1), 1u);
  EXPECT_EQ(below(x, 4), 2u);
  EXPECT_EQ(below(x, 128), 4u);
  EXPECT_EQ(below(x, 256), 5u);
}

TEST(durations_test, finds_quantiles_within_an_eighth) {
  counts x{};
  for (std::uint64_t units = 1; units <= 10'000; ++units)
    ++x[bucket_of(units)];
  EXPECT_NEAR(quantile(x, 0.5), 5'000, 625);
  EXPECT_NEAR(quantile(x, 0.99), 9'900, 1'250);
  EXPECT_EQ(quantile(counts{}, 0.99), 0);
}

} // namespace jindou::durations
