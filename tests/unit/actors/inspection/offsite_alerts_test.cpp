#include "actors/inspection/alerts/offsite_alerts.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

TEST(offsite_alerts_test, the_lag_counts_the_start_the_log_and_the_files) {
  constexpr std::uint64_t now = 2'000'000;
  offsite_report x;
  EXPECT_EQ(offsite_lag_s(x, now), -1);
  x.started_ms = now - 901'000;
  EXPECT_EQ(offsite_alerts(x, now).size(), 1U);
  x.until_ms = now - 900'000;
  EXPECT_EQ(offsite_alerts(x, now).size(), 0U);
  x.until_ms = now + 1;
  EXPECT_EQ(offsite_lag_s(x, now), 0);
  x.files_waiting = 1;
  x.files_since_ms = now - 5'000;
  EXPECT_EQ(offsite_lag_s(x, now), 5);
}

} // namespace
} // namespace jindou::actors::inspection
