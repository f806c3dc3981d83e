#include "actors/inspection/alerts/watch.hpp"
#include "messages/metrics/counter.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

TEST(webhook_view_test, alerts_of_a_receiver_that_lags_and_of_what_it_misses) {
  auto stats = std::make_shared<metrics>();
  std::vector<webhook_state> hooks{{"msg.notify", "http://h:80", {9, 60'000}}};
  watch x{stats};
  x.look_at([&] { return hooks; });
  x.look(1, 0, {});
  EXPECT_TRUE(x.last()->alerts.empty());
  hooks[0].backlog.lag_ms = 61'000;
  stats->add(counter::webhook_offline_dropped, 2);
  stats->add(counter::webhook_service_losses, 2);
  x.look(1 + trend::interval_ns, 1, {});
  auto alerts = x.last()->alerts;
  ASSERT_EQ(alerts.size(), 2U);
  EXPECT_EQ(alerts[0].text,
            "delivery to http://h:80 lags by 61 s (threshold: 60 s)");
  EXPECT_EQ(alerts[1].what, "offline_dropped");
}

TEST(webhook_view_test, alerts_of_a_skipped_message_but_not_of_one_user) {
  auto stats = std::make_shared<metrics>();
  watch x{stats};
  x.look_at([] {
    return std::vector<webhook_state>{
      {"msg.unread", "http://h:80", {.lag_ms = 90'000, .shared_lag_ms = 0}}};
  });
  x.look(1, 0, {});
  stats->add(counter::webhook_unread_dropped);
  stats->add(counter::webhook_notify_dropped);
  x.look(1 + trend::interval_ns, 1, {});
  const auto alerts = x.last()->alerts;
  ASSERT_EQ(alerts.size(), 1U);
  EXPECT_EQ(alerts[0].what, "notify_dropped");
}

} // namespace jindou::actors::inspection
