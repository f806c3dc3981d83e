#include "actors/inspection/alerts/trend.hpp"

#include <gtest/gtest.h>

using namespace jindou;
using namespace jindou::actors::inspection;

namespace {

constexpr std::int64_t second = 1'000'000'000;

/// Records `events` events of 200 ms each and takes a sample at `now_ns`.
/// Returns the time for the next sample.
std::int64_t add_interval(trend& to, metrics& stats, std::int64_t now_ns,
                          std::uint64_t events) {
  stats.event(event_type::on_send).add(200'000'000, events, 0);
  stats.add(counter::sends, events);
  to.add(count_all(stats, now_ns));
  return now_ns + trend::interval_ns;
}

} // namespace

TEST(trend_test, reports_only_the_last_minute) {
  metrics stats;
  trend aut;
  auto now = add_interval(aut, stats, 100 * second, 1'000'000);
  for (int i = 0; i < 30; ++i)
    now = add_interval(aut, stats, now, 50);
  auto minute = aut.minute();
  EXPECT_EQ(minute.ns, 60 * second);
  EXPECT_EQ(minute.of(pool::user).events, 600u);
  EXPECT_EQ(minute.of(counter::sends), 600u);
  EXPECT_DOUBLE_EQ(minute.per_second(600), 10);
  EXPECT_NEAR(minute.events.at(0).quantile(0.99), 0.2, 0.05);
  EXPECT_EQ(aut.moment().of(pool::user).events, 50u);
}

TEST(trend_test, knows_nothing_before_two_samples) {
  metrics stats;
  trend aut;
  EXPECT_EQ(aut.minute().ns, 0);
  add_interval(aut, stats, 100 * second, 5);
  EXPECT_EQ(aut.minute().of(pool::user).events, 0u);
  EXPECT_EQ(aut.minute().per_second(5), 0);
}

TEST(trend_test, counts_metrics_that_came_in_between) {
  metrics stats;
  trend aut;
  auto now = add_interval(aut, stats, 100 * second, 5);
  stats.event(event_type::push_online).add(1, 7, 0);
  add_interval(aut, stats, now, 5);
  EXPECT_EQ(aut.minute().of(pool::pusher).events, 7u);
  EXPECT_EQ(aut.minute().of(pool::user).events, 5u);
}

TEST(trend_test, has_a_usual_rate_after_eleven_minutes) {
  metrics stats;
  trend aut;
  auto now = add_interval(aut, stats, 100 * second, 0);
  for (int i = 0; i < 10 * 12; ++i)
    now = add_interval(aut, stats, now, 100);
  EXPECT_EQ(aut.usual_rate(pool::user), 0);
  for (int i = 0; i < 12; ++i)
    now = add_interval(aut, stats, now, 1);
  EXPECT_DOUBLE_EQ(aut.usual_rate(pool::user), 20);
}
