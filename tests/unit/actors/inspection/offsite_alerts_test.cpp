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

TEST(offsite_alerts_test, a_copy_that_stands_still_is_not_ok) {
  constexpr std::uint64_t now = 2'000'000;
  offsite_report x{.state = "ok", .started_ms = 1, .until_ms = now - 15'000};
  EXPECT_EQ(offsite_state(x, false, now), "ok");
  EXPECT_EQ(offsite_state(x, true, now), "stalled");
  EXPECT_EQ(offsite_state(x, false, now + 16'000), "stalled");
  x.files_waiting = 1;
  x.files_since_ms = now - 31'000;
  EXPECT_EQ(offsite_state(x, false, now), "stalled");
  x.state = "failed";
  EXPECT_EQ(offsite_state(x, true, now), "failed");
  EXPECT_EQ(offsite_state({}, true, now), "off");
}

TEST(offsite_alerts_test, a_repair_raises_an_alert_for_an_hour) {
  constexpr std::uint64_t now = 9'000'000;
  offsite_report x{.is_failing = true, .damage = "gone", .damage_ms = now};
  EXPECT_EQ(offsite_alerts(x, now).size(), 2U);
  EXPECT_EQ(offsite_note(x, now), "");
  x.is_failing = false;
  EXPECT_EQ(offsite_alerts(x, now + 3'599'999).size(), 1U);
  EXPECT_EQ(offsite_note(x, now), "the node has repaired the copy: gone");
  EXPECT_EQ(offsite_alerts(x, now + 3'600'000).size(), 0U);
  EXPECT_EQ(offsite_alerts(x, now - 3'600'000).size(), 0U);
}

} // namespace
} // namespace jindou::actors::inspection
