#include "apps/node/start/service_notice.hpp"
#include "tests/support/notify_socket.hpp"

#include <gtest/gtest.h>

#include <cstdlib>

// NOLINTBEGIN(concurrency-mt-unsafe): no other thread runs
TEST(service_notice_test, notifies_at_a_quarter_of_the_watchdog_time) {
  ::setenv("WATCHDOG_USEC", "200000", 1);
  auto interval = jindou::app::service::watchdog_interval();
  ::unsetenv("WATCHDOG_USEC");
  EXPECT_EQ(interval, std::chrono::milliseconds{50});
}
// NOLINTEND(concurrency-mt-unsafe)

TEST(service_notice_test, ends_the_start_of_a_member_when_it_is_ready) {
  jindou::test::notify_socket manager;
  std::chrono::steady_clock::time_point now;
  jindou::app::service::member_state state{now};
  for (auto* why : {"no leader", "no leader", "", "disk-full"})
    state.note(why, now);
  EXPECT_EQ(manager.next_here(), "STATUS=not ready: no leader");
  EXPECT_EQ(manager.next_here(), "READY=1\nSTATUS=takes traffic");
  EXPECT_EQ(manager.next_here(), "STATUS=not ready: disk-full");
}

TEST(service_notice_test, ends_the_start_of_a_member_after_a_timeout) {
  using jindou::app::service::member_state;
  jindou::test::notify_socket manager;
  std::chrono::steady_clock::time_point now;
  member_state{now}.note("no leader", now + member_state::patience);
  EXPECT_EQ(manager.next_here(), "READY=1\nSTATUS=not ready: no leader");
}
