#include "cluster/member/slow/pace.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

void repeat_sample(link_pace& x, int ticks, link_pace::sample now) {
  for (; ticks > 0; --ticks)
    x.tick(now);
}

} // namespace

TEST(link_pace_test, is_slow_after_15_ticks_and_for_a_whole_election) {
  link_pace x;
  repeat_sample(x, 14, {400, 10, true});
  EXPECT_FALSE(x.late());
  x.tick({400, 10, true});
  EXPECT_TRUE(x.slow());
  repeat_sample(x, 49, {0, 10, true});
  EXPECT_TRUE(x.late() && x.slow());
  x.tick({0, 10, true});
  EXPECT_FALSE(x.late() || x.slow());
}

TEST(link_pace_test, is_not_late_if_the_majority_is_late_too_or_missing) {
  link_pace x;
  repeat_sample(x, 100, {2'000, 1'000, true});
  EXPECT_FALSE(x.late());
  repeat_sample(x, 100, {2'000, 0, true});
  EXPECT_FALSE(x.late());
}

TEST(link_pace_test, forgets_a_pause_as_soon_as_the_peer_is_punctual) {
  link_pace x;
  repeat_sample(x, 100, {2'000, 10, false});
  EXPECT_TRUE(x.late());
  EXPECT_FALSE(x.slow());
  x.tick({0, 10, true});
  EXPECT_FALSE(x.late());
}

TEST(link_pace_test, does_not_add_up_short_delays) {
  link_pace x;
  for (int i = 0; i < 100; ++i) {
    repeat_sample(x, 10, {400, 10, true});
    ASSERT_FALSE(x.late());
    repeat_sample(x, 5, {100, 10, true});
  }
}

TEST(store_pace_test, stays_slow_for_a_while_after_a_slow_write) {
  store_pace x{1};
  x.note(0, {.write_ticks = 14});
  EXPECT_FALSE(x.slow());
  x.note(0, {.write_ticks = 15});
  for (int i = 0; i < 50; ++i, x.tick())
    EXPECT_TRUE(x.slow());
  EXPECT_FALSE(x.slow());
}

TEST(store_pace_test, tells_a_busy_applier_from_one_that_falls_behind) {
  store_pace busy{1};
  store_pace behind{1};
  for (raft::log_index i = 0; i < 200; ++i) {
    busy.note(0, {.appliable = i + 20, .applied = i});
    behind.note(0, {.appliable = 2 * i, .applied = i});
  }
  EXPECT_FALSE(busy.slow());
  EXPECT_TRUE(behind.slow());
}

TEST(pace_report_test, is_decoded_with_later_fields_but_not_in_part) {
  const pace_report x{0b101, 1, true};
  auto bytes = encode(x);
  EXPECT_EQ(decode_pace_report(bytes), x);
  EXPECT_FALSE(decode_pace_report(byte_span{bytes}.first(2)));
  bytes.push_back(std::byte{7});
  EXPECT_EQ(decode_pace_report(bytes), x);
}

} // namespace jindou::cluster
