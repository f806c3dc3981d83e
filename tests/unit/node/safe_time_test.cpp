#include "apps/node/backup/offsite/running_chain.hpp"
#include "apps/node/backup/safe_time.hpp"
#include "tests/unit/storage/backup/offsite/offsite_machine.hpp"

#include <gtest/gtest.h>

namespace jindou::app::offsite {
namespace {

TEST(safe_time_test, a_time_from_a_clock_that_was_ahead_stays_void) {
  constexpr std::uint64_t now = 1'000'000;
  constexpr std::uint64_t ahead = now + 120'000;
  safe_time_check x;
  EXPECT_EQ(x.checked(now + 500, now), now + 500);
  EXPECT_EQ(x.checked(ahead, ahead), ahead);
  EXPECT_EQ(x.checked(ahead, now), 0U);
  EXPECT_EQ(x.checked(ahead, ahead + 1), 0U);
  EXPECT_EQ(x.checked(now + 1, now + 1), now + 1);
}

TEST(safe_time_test, ends_before_the_arrival_of_a_file_that_waits) {
  storage::offsite::fake_site site;
  const storage::backup_log::history_folder folder{"log", "history"};
  running_chain x{"history",
                  nullptr,
                  {folder, 1, 1},
                  {site.open(), "aa", folder},
                  {site.open(), {}, true}};
  x.maintenance.has_files = true;
  x.uploaded.files_until_ms = 1'000;
  x.tip.until_ms = 9'000;
  actors::inspection::offsite_report report;
  x.describe(report);
  EXPECT_EQ(report.safe_until_ms(), 1'000U);
  x.add_files({{"key", 1}});
  x.uploaded.files_until_ms = 9'500;
  x.describe(report);
  EXPECT_EQ(report.safe_until_ms(), 1'000U);
  x.waiting.clear();
  x.describe(report);
  EXPECT_EQ(report.safe_until_ms(), 9'000U);
}

} // namespace
} // namespace jindou::app::offsite
