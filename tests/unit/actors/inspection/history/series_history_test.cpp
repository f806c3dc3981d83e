#include "actors/inspection/alerts/watch.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/history/series_history.hpp"
#include "messages/metrics/counter.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

namespace jindou::actors::inspection {
namespace {

constexpr auto one_day_ms = series_history::day_ms;

float value_in(const std::optional<series_values>& x, std::string_view name) {
  return x.value().at(std::ranges::find(all_series, name, &series::name)
                      - all_series.begin());
}

series_values all_at(float x) {
  series_values res;
  res.fill(x);
  return res;
}

TEST(series_history_test, keeps_a_day_in_less_than_one_mib) {
  // With a gap after every sample, no two samples share a record.
  for (const std::int64_t pause_ms : {5'000, 15'001}) {
    series_history x;
    std::int64_t now = 0;
    while (now < 2 * one_day_ms)
      x.add(now += pause_ms, all_at(1));
    EXPECT_LT(x.bytes(), 1u << 20);
    const auto day = x.read(time_grid::of(one_day_ms, 288, now + 7), now);
    EXPECT_EQ(std::ranges::count(day, all_at(1)), 288);
  }
}

TEST(series_history_test, averages_rates_and_keeps_extremes) {
  series_history x;
  for (std::int64_t i = 1; i <= 1'440; ++i)
    x.add(i * 5'000, all_at(i == 30 ? 730.F : i == 1'000 ? 4.F : 10.F));
  const auto hours = x.read({3'600'000, 2, 3'599'999}, 7'199'999);
  EXPECT_NEAR(value_in(hours[0], "messages_in"), 11, 0.001);
  EXPECT_EQ(value_in(hours[0], "ack_p99"), 730);
  EXPECT_EQ(value_in(hours[1], "ack_p99"), 10);
  EXPECT_EQ(value_in(hours[1], "disk_free"), 4);
}

TEST(series_history_test, has_gaps_only_where_the_node_took_no_samples) {
  series_history x;
  for (const auto at : {10'000, 16'000, 22'000, 50'000})
    x.add(at, all_at(1));
  const auto measured = [&x](std::int64_t count) {
    std::string res;
    for (const auto& point : x.read({5'000, count, 0}, (count - 1) * 5'000))
      res += point ? 'x' : '.';
    return res;
  };
  EXPECT_EQ(measured(12), ".xxxx....xxx");
  EXPECT_EQ(measured(15), ".xxxx....x.....");
}

TEST(series_history_test, aligns_a_grid_to_multiples_of_its_step) {
  const auto x = time_grid::of(3'600'000, 100, 1'000'012'345);
  EXPECT_EQ(x.step_ms, 40'000);
  EXPECT_EQ(x.count, 90);
  EXPECT_EQ(x.begin_ms(1'000'012'345), 1'000'000'000 - 89 * 40'000);
  EXPECT_EQ(time_grid::of(10'000, 1'000, 0).count, 2);
}

TEST(series_history_test, is_fed_by_the_watch_whatever_the_wall_clock_says) {
  const auto stats = std::make_shared<metrics>();
  resource_use used{7, 6, 5, 4, 3, 1'000'000'000};
  watch x{stats};
  x.measure_with([&used] { return used; });
  x.look(5'000'000'000, one_day_ms, {});
  stats->add(counter::sends, 50);
  stats->add(counter::http_errors, 5);
  stats->add(counter::client_api_errors, 5);
  stats->add(counter::logins_refused, 15);
  used.processor_ns *= 2;
  x.look(10'000'000'000, 0, {{{}, {.queue = 9}, {}}});
  const auto got = x.history({5'000, 1, 0}, 10'000).at(0);
  for (const auto& [name, value] : {std::pair{"connections", 7},
                                    {"users", 6},
                                    {"memory", 5},
                                    {"store_size", 4},
                                    {"disk_free", 3},
                                    {"messages_in", 10},
                                    {"http_errors", 2},
                                    {"logins_rejected", 3},
                                    {"cpu", 20},
                                    {"channel_queue", 9}})
    EXPECT_FLOAT_EQ(value_in(got, name), static_cast<float>(value)) << name;
  EXPECT_TRUE(std::isnan(value_in(got, "ack_p99")));
}

TEST(merged_chart_test, combines_the_nodes_and_names_the_silent_ones) {
  std::vector<node_answer> all{
    {1, {}}, {2, {}}, {3, ended(outcome::usage, "")}};
  all[0].said.facts = {{"nodes", "0,1,1,"},
                       {"rejected", ",0.002,10,"},
                       {"ack_p99", ",,70,"},
                       {"disk_free", ",500,500,"}};
  all[1].said.facts = {{"nodes", "0,0,1,"},
                       {"rejected", ",,90,"},
                       {"ack_p99", ",,30,"},
                       {"disk_free", ",,400,"}};
  const auto x = merged_chart(all, {"rejected", "ack_p99", "disk_free"},
                              {5'000, 3, 1}, 20'001);
  const decltype(x.rows) wanted{{"10000", "0", "", "", ""},
                                {"15000", "1", "0.002", "", "500"},
                                {"20000", "2", "100", "70", "400"}};
  EXPECT_EQ(x.rows, wanted);
  EXPECT_EQ(fact_in(x, "silent"), "3");
}

} // namespace
} // namespace jindou::actors::inspection
