#include "actors/http/webhooks/reachability.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::webhooks {

TEST(reachability_test, fails_after_30_seconds_and_tries_again_later) {
  reachability x;
  x.note({}, 0);
  EXPECT_FALSE(x.fails(60'000)) << "one failure is not enough";
  x.note({.status = 401}, 30'000);
  EXPECT_TRUE(x.fails(329'999));
  EXPECT_FALSE(x.fails(330'000));
  x.note({}, 330'000);
  EXPECT_FALSE(x.fails(330'000));
}

TEST(reachability_test, counts_a_rejection_as_a_reachable_back_end) {
  reachability x;
  x.note({}, 0);
  x.note({}, 30'000);
  x.note({.status = 500}, 30'001);
  EXPECT_FALSE(x.fails(30'001));
}

} // namespace jindou::actors::webhooks
