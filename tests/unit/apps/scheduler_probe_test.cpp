#include "apps/node/monitoring/scheduler_probe.hpp"
#include "apps/node/start/service_notice.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/notify_socket.hpp"

namespace jindou::app {

namespace {

/// Provides a `scheduler_probe` on a scheduler that runs only when the test
/// calls `settle`.
class scheduler_probe_test : public test::actor_fixture {
protected:
  ~scheduler_probe_test() override {
    aut = nullptr;
    settle();
  }

  std::unique_ptr<scheduler_probe> aut = std::make_unique<scheduler_probe>(sys);
};

} // namespace

TEST_F(scheduler_probe_test, responds_while_the_scheduler_runs) {
  for (int i = 0; i < 3; ++i) {
    EXPECT_TRUE(aut->answered());
    settle();
  }
}

TEST_F(scheduler_probe_test, fails_while_the_scheduler_is_stuck_and_recovers) {
  EXPECT_TRUE(aut->answered());
  for (int i = 0; i < 3; ++i)
    EXPECT_FALSE(aut->answered());
  settle();
  EXPECT_TRUE(aut->answered());
  settle();
  EXPECT_TRUE(aut->answered());
}

TEST_F(scheduler_probe_test, reports_a_stall_only_after_the_limit) {
  EXPECT_FALSE(aut->stalled({}));
  EXPECT_FALSE(aut->stalled(std::chrono::hours{1}));
  EXPECT_TRUE(aut->stalled({}));
  settle();
  EXPECT_FALSE(aut->stalled({}));
}

TEST_F(scheduler_probe_test,
       sends_no_watchdog_notice_while_the_scheduler_is_stuck) {
  test::notify_socket manager;
  service::alive_if(aut->answered());
  EXPECT_EQ(manager.next_here(), "WATCHDOG=1");
  for (int i = 0; i < 3; ++i) {
    service::alive_if(aut->answered());
    EXPECT_EQ(manager.next_here(), "");
  }
  settle();
  service::alive_if(aut->answered());
  EXPECT_EQ(manager.next_here(), "WATCHDOG=1");
}

} // namespace jindou::app
