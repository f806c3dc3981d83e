#include "apps/node/service_notice.hpp"

#include <gtest/gtest.h>

#include <cstdlib>

// NOLINTBEGIN(concurrency-mt-unsafe): no other thread runs
TEST(service_notice_test, tells_the_watchdog_at_a_quarter_of_its_time) {
  ::setenv("WATCHDOG_USEC", "200000", 1);
  auto interval = jindou::app::service::watchdog_interval();
  ::unsetenv("WATCHDOG_USEC");
  EXPECT_EQ(interval, std::chrono::milliseconds{50});
}
// NOLINTEND(concurrency-mt-unsafe)
