#include "actors/gateway/spread_queue.hpp"
#include "messages/pools/push.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou::actors {
namespace {

using spread_items = std::vector<int>;

TEST(spread_queue_test, releases_the_items_evenly_within_the_duration) {
  spread_queue<int> aut;
  EXPECT_EQ(aut.wait_ms(1'000), -1);
  aut.add({1, 2, 3, 4}, 1'000, 400);
  EXPECT_EQ(aut.take(1'000), spread_items{1});
  EXPECT_EQ(aut.wait_ms(1'010), 90);
  EXPECT_EQ(aut.take(1'099), spread_items{});
  EXPECT_EQ(aut.wait_ms(1'250), 0);
  EXPECT_EQ(aut.take(1'250), (spread_items{2, 3}));
  EXPECT_EQ(aut.take(1'399), spread_items{4});
  EXPECT_EQ(aut.wait_ms(1'399), -1);
}

TEST(spread_queue_test, close_items_share_a_wake_up) {
  spread_queue<int> aut;
  aut.add({1, 2, 3, 4, 5}, 1'000, 5);
  EXPECT_EQ(aut.take(1'000), (spread_items{1, 2, 3, 4}));
  EXPECT_EQ(aut.wait_ms(1'000), spread_queue<int>::step_ms);
}

TEST(spread_queue_test, a_short_spread_does_not_wait_for_a_long_one) {
  spread_queue<int> aut;
  aut.add({1, 2}, 0, 1'000);
  aut.add({3, 4}, 0, 40);
  EXPECT_EQ(aut.take(40), (spread_items{1, 3, 4}));
}

TEST(spread_queue_test, only_notices_to_many_wait_and_at_most_a_second) {
  EXPECT_EQ(notice_spread(16).count(), 0);
  EXPECT_EQ(notice_spread(100).count(), 100);
  EXPECT_EQ(notice_spread(100'000).count(), 1'000);
}

} // namespace
} // namespace jindou::actors
