#include "cluster/member/lead_backoff.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

using enum lead_backoff::peer_state;

class lead_backoff_test : public ::testing::Test {
protected:
  void SetUp() override {
    stay(up, 1);
  }

  void stay(lead_backoff::peer_state state, int ticks) {
    for (int i = 0; i < ticks; ++i)
      backoff.tick(state);
  }

  /// Returns the number of seconds that the peer must be up after an outage.
  int wait_after(lead_backoff::peer_state state, int ticks = 100) {
    stay(state, ticks);
    int res = 0;
    for (; !backoff.elapsed(); ++res)
      stay(up, 20);
    return res;
  }

  lead_backoff backoff;
};

} // namespace

TEST_F(lead_backoff_test, multiplies_the_wait_up_to_two_minutes) {
  for (auto seconds : {1, 5, 25, 120, 120})
    EXPECT_EQ(wait_after(lost), seconds);
}

TEST_F(lead_backoff_test, forgets_one_loss_every_three_stable_minutes) {
  for (int i = 0; i < 3; ++i)
    wait_after(lost);
  stay(up, 3'600);
  EXPECT_EQ(wait_after(stopped), 5);
  stay(up, 4 * 3'600);
  EXPECT_EQ(wait_after(lost), 1);
}

TEST_F(lead_backoff_test, counts_no_orderly_stop_and_no_own_isolation) {
  for (int i = 0; i < 3; ++i) {
    EXPECT_EQ(wait_after(stopped), 1);
    stay(lost, 2);
    EXPECT_EQ(wait_after(isolated), 1);
  }
}

TEST_F(lead_backoff_test, counts_only_an_impairment_that_lasts) {
  EXPECT_EQ(wait_after(impaired), 1);
  EXPECT_EQ(wait_after(impaired, 10), 0);
  EXPECT_EQ(wait_after(impaired), 5);
}

} // namespace jindou::cluster
