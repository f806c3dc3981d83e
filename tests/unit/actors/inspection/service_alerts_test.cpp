#include "actors/inspection/alerts/service_alerts.hpp"
#include "actors/services/supervision/restart_pauses.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace jindou::actors::inspection {

namespace {

struct service_alerts_test : testing::Test {
  service_alerts_test() {
    status.state = service_state::running;
  }

  /// Returns the alerts that begin at once, when `later` has passed.
  std::string begun_after(service_status::clock::duration later) const {
    std::string res;
    for (const auto& x :
         alert_book{}
           .note(service_alerts({status.report(now + later)}), 0)
           .begun)
      res += std::string{x.rule} + ", " + x.what;
    return res;
  }

  service_status status{row_of(service_id::repairs), nullptr};
  const service_status::clock::time_point now{std::chrono::hours{1}};
};

} // namespace

TEST_F(service_alerts_test, a_failure_raises_an_alert_until_the_recovery) {
  EXPECT_EQ(begun_after({}), "");
  status.last_failure = now;
  EXPECT_EQ(begun_after({}), "JindouServiceFailed, service repairs");
  EXPECT_EQ(begun_after(restart_pauses::recovery_time), "");
}

TEST_F(service_alerts_test, a_step_beyond_its_time_raises_an_alert) {
  status.handler_began = now;
  EXPECT_EQ(begun_after(status.row.step_time_max), "");
  EXPECT_EQ(begun_after(2 * status.row.step_time_max),
            "JindouServiceStuck, service repairs");
}

} // namespace jindou::actors::inspection
