#include "actors/inspection/alerts/busy_shares.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

namespace {

class busy_shares_test : public testing::Test {
protected:
  /// The steady clock of a machine that has run for years.
  static scheduling::busy_time::clock::time_point at(int seconds) {
    return scheduling::busy_time::clock::time_point{std::chrono::hours{90'000}}
           + std::chrono::seconds{seconds};
  }

  scheduling::busy_time_ptr time = std::make_shared<scheduling::busy_time>();
  busy_trend x{{{"applier", time}, {"log-writer", time, false}}};
};

TEST_F(busy_shares_test, has_the_last_interval_and_the_last_minute) {
  EXPECT_EQ(x.add(at(0)).at(0).minute, 0);
  time->begin(at(1));
  time->end(at(4));
  EXPECT_DOUBLE_EQ(x.add(at(5)).at(0).moment, 0.6);
  const auto later = x.add(at(60)).at(0);
  EXPECT_EQ(later.moment, 0);
  EXPECT_DOUBLE_EQ(later.minute, 0.05);
  EXPECT_EQ(x.add(at(65)).at(0).minute, 0);
}

TEST_F(busy_shares_test, alerts_for_a_run_that_lasts_but_not_for_commits) {
  x.add(at(0));
  time->begin(at(7));
  EXPECT_TRUE(busy_alerts(x.add(at(60))).empty());
  const auto all = busy_alerts(x.add(at(120)));
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].what, "applier");
}

TEST_F(busy_shares_test, counts_runs_that_overlap_and_never_goes_back) {
  x.add(at(0));
  time->begin(at(0));
  time->begin(at(1));
  EXPECT_EQ(x.add(at(3)).at(0).moment, 1);
  time->end(at(2));
  time->end(at(2));
  EXPECT_EQ(time->total(at(3)), std::chrono::seconds{5});
  time->add(std::chrono::seconds{4});
  EXPECT_EQ(time->total(at(9)), std::chrono::seconds{7});
}

} // namespace

} // namespace jindou::actors::inspection
