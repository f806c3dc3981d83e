#include "apps/bench/network/client_pace.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace jindou::bench {

namespace {

constexpr std::int64_t pace_ms = 1'000'000;
constexpr std::int64_t pace_second = 1'000 * pace_ms;

} // namespace

TEST(client_pace_test, reports_marks_later_after_a_slow_response) {
  report_pace x;
  x.note(10 * pace_ms, 0);
  EXPECT_EQ(x.due(0) / pace_ms, 222);
  EXPECT_EQ(x.due(pace_second) / pace_ms, 1'022);
  x.note(400 * pace_ms, 0);
  x.note(10 * pace_ms, 0);
  EXPECT_EQ(x.due(0), 2 * pace_second);
}

TEST(client_pace_test, reads_reactions_after_a_gap_or_a_notice_without_rows) {
  using carried = reaction_pace::carried;
  reaction_pace x;
  EXPECT_FALSE(x.on_notice(carried{0, 2}));
  EXPECT_TRUE(x.on_notice(carried{3, 4}));
  EXPECT_EQ(x.position(), 2U);
  EXPECT_FALSE(x.on_notice(carried{4, 5}));
  EXPECT_FALSE(x.on_response(4));
  EXPECT_EQ(x.position(), 5U);
  EXPECT_TRUE(x.on_notice({}));
  EXPECT_FALSE(x.on_notice({}));
  EXPECT_TRUE(x.on_response(6));
  EXPECT_FALSE(x.on_response(7));
}

TEST(client_pace_test, checks_receipts_less_and_less_often) {
  receipt_pace x;
  std::vector<int> minutes;
  for (auto i = 0; i < 25; ++i)
    if (x.take(60 * pace_second * i))
      minutes.push_back(i);
  EXPECT_EQ(minutes, (std::vector{0, 2, 6, 14, 22}));
}

TEST(client_pace_test, spreads_the_syncs_also_after_a_pause_of_the_load) {
  sync_plan plan{1};
  for (std::uint32_t user = 0; user < 6'000; ++user)
    plan.add(user, 0);
  auto all = 0;
  for (auto second = 1; second <= 700; second += second == 300 ? 101 : 1) {
    auto count = 0;
    while (plan.take(second * pace_second))
      ++count;
    EXPECT_LT(count, 300) << second;
    all += count;
  }
  EXPECT_NEAR(all, 60'000, 3'000);
}

} // namespace jindou::bench
