#include "apps/node/backup/backup_plan.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

namespace {

class backup_plan_test : public ::testing::Test {
protected:
  static constexpr std::int64_t hour = 3'600;

  configs::time_of_day at = *configs::time_of_day::parse("3:30");
  /// A day in mid January, when no time zone changes to or from daylight saving
  /// time.
  std::int64_t today = at.last_before(1'800'000'000);
  backup_plan plan{{at}, today, today, today};
};

} // namespace

TEST_F(backup_plan_test, is_due_once_a_day_from_its_time_on) {
  EXPECT_FALSE(plan.due(today + 24 * hour - 1));
  EXPECT_TRUE(plan.due(today + 24 * hour));
  plan.made(today + 47 * hour, "");
  EXPECT_FALSE(plan.due(today + 47 * hour));
  EXPECT_TRUE(plan.due(today + 48 * hour));
}

TEST_F(backup_plan_test, pauses_between_backups_outside_the_schedule) {
  EXPECT_TRUE(plan.allows_extra(today + 1));
  plan.note_extra(today + 1);
  EXPECT_FALSE(plan.allows_extra(today + 600));
  EXPECT_TRUE(plan.allows_extra(today + 601));
  plan.failed(today + hour, "no space");
  EXPECT_FALSE(plan.allows_extra(today + (2 * hour) - 1));
  EXPECT_TRUE(plan.allows_extra(today + (2 * hour)));
}

TEST_F(backup_plan_test, is_due_after_each_interval_and_at_its_time) {
  backup_plan often{{at, 7 * hour}, today, today, today};
  for (const auto next : {7, 14, 21, 24, 31}) {
    EXPECT_FALSE(often.due(today + next * hour - 1));
    EXPECT_TRUE(often.due(today + next * hour));
    often.made(today + next * hour + 5, "");
  }
}

TEST_F(backup_plan_test, retries_and_warns_sooner_with_a_short_interval) {
  backup_plan often{{at, 600}, today, today, today};
  EXPECT_EQ(often.fault(today + 2 * hour - 1), "");
  EXPECT_EQ(often.fault(today + 2 * hour),
            "no good scheduled backup for 2 hours");
  often.failed(today + 600, "full");
  EXPECT_FALSE(often.due(today + 1'199));
  EXPECT_TRUE(often.due(today + 1'200));
}

TEST_F(backup_plan_test, continues_after_the_clock_was_ahead) {
  plan.made(today + 9'000 * hour, "");
  EXPECT_TRUE(plan.due(today + hour));
}

TEST_F(backup_plan_test, waits_for_no_time_that_lies_ahead) {
  plan.lost(today - 24 * hour, today + 9 * hour, "gone");
  EXPECT_EQ(plan.fault(today + hour), "");
  plan.made(today + 9 * hour, "");
  EXPECT_TRUE(plan.due(today + hour)) << "the series ignores that backup";
  EXPECT_FALSE(plan.due(today + 9 * hour - 1));
  plan.failed(today + 24 * hour + 600, "full");
  EXPECT_TRUE(plan.due(today + 24 * hour));
}

TEST_F(backup_plan_test, tries_again_an_hour_after_a_failure) {
  plan.failed(today + 24 * hour, "full");
  EXPECT_FALSE(plan.due(today + 25 * hour - 1));
  EXPECT_TRUE(plan.due(today + 25 * hour));
  EXPECT_EQ(plan.fault(today + 25 * hour), "full");
  plan.made(today + 25 * hour, "");
  EXPECT_EQ(plan.fault(today + 31 * hour), "");
}

TEST_F(backup_plan_test, replaces_a_lost_backup_at_once_and_still_reports_it) {
  plan.failed(today + hour - 1, "full");
  plan.lost(today, today + hour, "gone");
  EXPECT_TRUE(plan.due(today + hour));
  EXPECT_EQ(plan.fault(today + 3 * hour), "gone");
  plan.made(today + hour, "");
  EXPECT_FALSE(plan.due(today + hour));
  EXPECT_EQ(plan.fault(today + 2 * hour - 1), "gone");
  EXPECT_EQ(plan.fault(today + 2 * hour), "");
}

TEST_F(backup_plan_test, waits_longer_while_a_disk_loses_each_backup) {
  auto begun = today;
  for (const auto pause : {0, 60, 120, 240, 480, 960, 1'920, 3'600, 3'600}) {
    const auto now = begun + 10;
    plan.lost(begun, now, "gone");
    begun = now + pause;
    EXPECT_TRUE(pause == 0 || !plan.due(begun - 1)) << pause;
    EXPECT_TRUE(pause == 0 || !plan.allows_extra(begun - 1)) << pause;
    EXPECT_TRUE(plan.due(begun)) << pause;
    plan.made(begun, "");
  }
  plan.lost(begun, begun + 2 * hour, "gone");
  EXPECT_TRUE(plan.due(begun + 2 * hour));
}

TEST_F(backup_plan_test, does_not_delay_a_due_backup_after_a_loss) {
  plan.lost(today, today + 25 * hour, "corrupt");
  EXPECT_TRUE(plan.due(today + 25 * hour));
  EXPECT_EQ(plan.fault(today + 25 * hour), "corrupt");
  plan.made(today + 25 * hour, "");
  plan.lost(today + 25 * hour, today + 25 * hour + 10, "gone");
  EXPECT_TRUE(plan.due(today + 25 * hour + 10));
}

TEST_F(backup_plan_test, reports_the_loss_of_an_older_backup_for_an_hour) {
  plan.lost(today - 24 * hour, today, "gone");
  EXPECT_EQ(plan.fault(today + hour - 1), "gone");
  EXPECT_EQ(plan.fault(today + hour), "");
  EXPECT_FALSE(plan.due(today + hour));
}

TEST_F(backup_plan_test, reports_an_overdue_or_suspect_backup) {
  EXPECT_EQ(plan.fault(today + 30 * hour),
            "no good scheduled backup for 30 hours");
  EXPECT_EQ(backup_plan({at}, today, 0, today).fault(today),
            "the last scheduled backup is suspect");
}

} // namespace jindou::app
