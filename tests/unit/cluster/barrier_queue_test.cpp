#include "cluster/member/reads/barrier_queue.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(barrier_queue_test, uses_the_first_commit_index_after_the_request) {
  barrier_queue x{1};
  x.add(std::vector{0U}, false, {}, 5, 100);
  x.advance(0, {.round = 4, .commit = 7, .applied = 7});
  EXPECT_TRUE(x.asks(0, 5));
  x.advance(0, {.round = 5, .commit = 8, .applied = 7});
  EXPECT_TRUE(x.take().empty());
  x.advance(0, {.round = 6, .commit = 9, .applied = 8});
  EXPECT_EQ(x.take().at(0).second, errc::none);
  EXPECT_TRUE(x.empty());
}

TEST(barrier_queue_test, asks_for_reports_once_and_lets_reads_pass_meanwhile) {
  barrier_queue x{2};
  x.add(std::vector{0U, 1U}, true, {}, 1, 100);
  x.add(std::vector{0U}, false, {}, 1, 100);
  EXPECT_FALSE(x.advance(0, {1, 7, 7, 6}));
  EXPECT_EQ(x.take().size(), 1U);
  EXPECT_TRUE(x.advance(1, {1, 3, 3, 3}));
  EXPECT_FALSE(x.advance(0, {1, 7, 7, 7}));
  EXPECT_EQ(x.take().size(), 1U);
}

TEST(barrier_queue_test, rejects_barriers_over_the_limit_until_some_expire) {
  barrier_queue x{1};
  x.add(std::vector(barrier_queue::waits_max, 0U), false, {}, 1, 100);
  x.add(std::vector{0U}, false, {}, 1, 100);
  EXPECT_EQ(x.take().at(0).second, errc::busy);
  EXPECT_EQ(x.expire(99, errc::unavailable), 0U);
  EXPECT_EQ(x.expire(100, errc::unavailable), 1U);
  x.add(std::vector{0U}, false, {}, 2, 200);
  x.advance(0, {2, 7, 7});
  EXPECT_EQ(x.take(), (barrier_queue::outcomes{{nullptr, errc::unavailable},
                                               {nullptr, errc::none}}));
}

} // namespace jindou::cluster
