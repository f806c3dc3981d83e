#include "actors/pools/handler_timer.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <numeric>
#include <string>

namespace jindou::actors {

namespace {

using namespace std::chrono_literals;

/// The worst case of Linux: a tick of 10 ms, whose time is one tick old.
struct lagging_clock {
  using time_point = std::chrono::steady_clock::time_point;

  static time_point now() {
    ++reads;
    return time;
  }

  static time_point last_tick() {
    return time - (time.time_since_epoch() % 10ms) - 10ms;
  }

  static inline time_point time;
  static inline std::uint64_t reads = 0;
};

class handler_timer_test : public testing::Test {
protected:
  handler_timer_test() {
    lagging_clock::time = lagging_clock::time_point{1h};
    lagging_clock::reads = 0;
  }

  /// Runs `first` for 1 µs, and then `second` on three events for `time`.
  /// Returns what the timer says about the second.
  std::chrono::nanoseconds run(std::chrono::nanoseconds time,
                               bool fails = false) {
    handler_timer<lagging_clock> aut{*first, lagging_clock::time};
    lagging_clock::time += 1us;
    aut.count(*first, 3, false);
    lagging_clock::time += time;
    return aut.count(*second, 3, fails);
  }

  void be_busy(int runs) {
    for (int i = 0; i < runs; ++i)
      run(2us);
  }

  static std::uint64_t runs_of(const handler_metric& x) {
    const auto all = x.runs();
    return std::accumulate(all.begin(), all.end(), std::uint64_t{0});
  }

  metrics stats;
  handler_metric* first = &stats.handler(event_type::on_send, "first");
  handler_metric* second = &stats.handler(event_type::on_send, "second");
};

} // namespace

TEST_F(handler_timer_test, times_each_run_up_to_3000_per_second) {
  for (int i = 0; i < 1'000; ++i) {
    ASSERT_EQ(run(2us), 2us);
    lagging_clock::time += 330us;
  }
  EXPECT_EQ(runs_of(*second), 1'000U);
  EXPECT_EQ(second->sum_ns(), 2'000'000U);
}

TEST_F(handler_timer_test, a_busy_node_counts_each_event_and_times_few) {
  for (int i = 0; i < 100'000; ++i)
    run(2us, i % 1'000 == 999);
  EXPECT_EQ(second->events(), 300'000U);
  EXPECT_EQ(second->errors(), 300U);
  EXPECT_LT(lagging_clock::reads, 200'000U / 2);
}

/// A sample of every 16th run would see all slow ones or none.
TEST_F(handler_timer_test, the_sample_stands_for_all_runs) {
  for (int i = 0; i < 320'000; ++i)
    run(i % 16 == 0 ? 34us : 2us);
  const auto runs = static_cast<double>(runs_of(*second));
  const auto fast = static_cast<double>(durations::below(second->runs(), 8));
  EXPECT_NEAR(runs, 320'000, 16'000);
  EXPECT_NEAR(runs - fast, 20'000, 3'000);
  EXPECT_NEAR(static_cast<double>(second->sum_ns()) / runs, 4'000, 400);
}

TEST_F(handler_timer_test, counts_each_long_run_once_on_a_busy_node) {
  constexpr auto time = handler_metric::long_run + 1us;
  for (int i = 0; i < 100; ++i) {
    be_busy(2'000 + (i * 37));
    const auto took = run(time);
    ASSERT_GE(took, time);
    ASSERT_LE(took, time + 1us);
  }
  EXPECT_EQ(runs_of(*second) - durations::below(second->runs(), 1'024), 100U);
  EXPECT_EQ(runs_of(*first), durations::below(first->runs(), 8));
}

TEST_F(handler_timer_test, counts_each_late_run_once_whatever_the_limit) {
  for (const auto limit : {1ms, 20ms, 1'000ms}) {
    const auto name = std::to_string(limit.count());
    first = &stats.handler(event_type::connect, "first" + name, limit);
    second = &stats.handler(event_type::connect, "second" + name, limit);
    for (int i = 0; i < 50; ++i) {
      be_busy(1'000);
      ASSERT_GT(run(limit + 1us), limit);
    }
    EXPECT_EQ(first->late(), 0U);
    EXPECT_EQ(second->late(), 50U);
  }
}

TEST(kernel_clock_test, its_last_tick_follows_the_steady_clock) {
  const auto start = kernel_clock::now();
  auto tick = kernel_clock::last_tick();
  while (tick <= start && kernel_clock::now() < start + 1min)
    tick = kernel_clock::last_tick();
  EXPECT_GT(tick, start);
  EXPECT_LE(tick, kernel_clock::now());
}

} // namespace jindou::actors
