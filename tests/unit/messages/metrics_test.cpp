#include "messages/metrics/counter.hpp"
#include "messages/metrics/metrics.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <numeric>
#include <thread>
#include <vector>

namespace jindou {

namespace {

/// More threads than parts, so that some share one.
constexpr std::uint64_t threads = 2 * metric_shards_max + 1;
constexpr std::uint64_t rounds = 1'000;

template <class F>
void by_many_threads(F f) {
  std::vector<std::thread> all;
  for (std::uint64_t i = 0; i < threads; ++i)
    all.emplace_back([&] {
      for (std::uint64_t n = 0; n < rounds; ++n)
        f();
    });
  for (auto& x : all)
    x.join();
}

} // namespace

TEST(metrics_test, counts_what_many_threads_add) {
  metrics aut;
  by_many_threads([&] { aut.add(counter::sends, 3); });
  EXPECT_EQ(aut.value(counter::sends), 3 * threads * rounds);
}

TEST(metrics_test, sums_up_the_runs_of_a_handler_by_many_threads) {
  metrics stats;
  auto& aut = stats.handler(event_type::on_send, "decrypt");
  by_many_threads([&] { aut.add(3'000, 2, 1); });
  EXPECT_EQ(aut.events(), 2 * threads * rounds);
  EXPECT_EQ(aut.errors(), threads * rounds);
  EXPECT_EQ(aut.sum_ns(), 3'000 * threads * rounds);
  auto runs = aut.runs();
  EXPECT_EQ(runs[3], threads * rounds); // up to 4 us
  EXPECT_EQ(std::accumulate(runs.begin(), runs.end(), std::uint64_t{0}),
            threads * rounds);
}

TEST(metrics_test, puts_the_longest_runs_into_the_last_bucket) {
  metrics stats;
  auto& aut = stats.handler(event_type::on_send, "decrypt");
  aut.add(~std::uint64_t{0}, 1, 0);
  EXPECT_EQ(aut.runs().back(), 1u);
}

TEST(metrics_test, counts_every_event_of_a_batch_with_its_whole_time) {
  metrics stats;
  auto& aut = stats.event(event_type::on_send);
  aut.add(99'999'999, 40, 1);
  aut.add(100'000'000, 2, 0);
  constexpr std::uint64_t tenth = 1 << 17; // of a second, in units
  EXPECT_EQ(durations::below(aut.runs(), tenth), 40u);
  EXPECT_EQ(durations::below(aut.runs(), 2 * tenth), 42u);
  EXPECT_DOUBLE_EQ(aut.unit() * tenth, 0.1);
  EXPECT_EQ(aut.events(), 42u);
  EXPECT_EQ(aut.late(), 0u);
  aut.add(6'000'000'000, 1, 0);
  EXPECT_EQ(aut.late(), 1u);
  EXPECT_TRUE(stats.handlers().empty());
  EXPECT_EQ(stats.events().size(), 1u);
}

TEST(metrics_test, includes_gauges_that_a_gauge_adds_and_leaves_out_nan) {
  metrics stats;
  stats.gauge("absent", "", "", [&stats] {
    stats.gauge("new", "", "", [] { return 4.0; });
    return std::nan("");
  });
  auto all = stats.gauges();
  ASSERT_EQ(all.size(), 1u);
  EXPECT_EQ(all[0].name, "new");
}

TEST(metrics_test, reads_a_gauge_without_holding_up_others) {
  metrics stats;
  stats.gauge("x", "", "", [&stats] {
    stats.handler(event_type::on_send, "decrypt").add(1, 3, 0);
    return 4.0;
  });
  EXPECT_EQ(stats.gauges().at(0).value, 4);
  EXPECT_EQ(stats.handlers().at(0)->events(), 3u);
}

} // namespace jindou
