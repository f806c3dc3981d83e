#include "storage/log/wal_checkpoint_plan.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace jindou::storage {

namespace {

using wal_lengths = std::vector<std::uint32_t>;

/// Lets a WAL grow page by page from its restart to `last`. Returns the lengths
/// at which a WAL checkpoint of this mode is due.
wal_lengths lengths_with(checkpoint_mode mode, wal_checkpoint_plan& plan,
                         std::uint32_t last) {
  wal_lengths res;
  for (std::uint32_t pages = 1; pages <= last; ++pages)
    if (plan.take(pages) == mode)
      res.push_back(pages);
  return res;
}

} // namespace

TEST(wal_checkpoint_plan_test, retries_less_often_while_the_wal_grows) {
  wal_checkpoint_plan plan{100, 6'400};
  EXPECT_EQ(lengths_with(checkpoint_mode::passive, plan, 700),
            (wal_lengths{100, 125, 150, 200, 300, 500, 600, 700}));
}

TEST(wal_checkpoint_plan_test, waits_again_only_when_the_wal_has_doubled) {
  wal_checkpoint_plan plan{100, 6'400};
  EXPECT_EQ(lengths_with(checkpoint_mode::restart, plan, 6'000),
            (wal_lengths{400, 800, 1'600, 3'200}));
  EXPECT_EQ(lengths_with(checkpoint_mode::restart, plan, 500),
            wal_lengths{400});
}

TEST(wal_checkpoint_plan_test, truncates_only_a_long_wal) {
  wal_checkpoint_plan plan{100, 6'400};
  EXPECT_EQ(lengths_with(checkpoint_mode::truncate, plan, 6'000),
            wal_lengths{});
  EXPECT_EQ(lengths_with(checkpoint_mode::truncate, plan, 13'000),
            (wal_lengths{6'400, 12'800}));
  // The file is still large after the restart.
  EXPECT_EQ(lengths_with(checkpoint_mode::truncate, plan, 100),
            wal_lengths{100});
}

} // namespace jindou::storage
