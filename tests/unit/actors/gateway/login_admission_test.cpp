#include "actors/gateway/logins/login_admission.hpp"

#include <gtest/gtest.h>

#include <map>

namespace jindou::actors {

namespace {

struct storm_outcome {
  std::int64_t ms = 0;
  std::size_t rejections = 0;
};

/// Lets `clients` arrive at once at a node that admits one per millisecond. A
/// rejected client returns after 3 s.
storm_outcome simulate_storm(std::size_t clients) {
  login_queue<int> queue;
  std::map<std::int64_t, std::size_t> arrivals{{1, clients}};
  storm_outcome res;
  for (; clients > 0; ++res.ms) {
    for (auto n = arrivals[res.ms]; n > 0; --n)
      queue.push(0, res.ms);
    clients -= queue.pop() ? 1 : 0;
    if (res.ms % 250 == 0)
      res.rejections += arrivals[res.ms + 3'000]
        = queue.take_rejected(res.ms, 3'000).size();
  }
  return res;
}

} // namespace

TEST(login_window_test, stops_counting_a_login_at_its_end_or_after_two_ticks) {
  login_window window;
  const auto stuck = window.begin();
  const auto slow = window.begin();
  window.end(window.begin());
  window.end(0);
  EXPECT_EQ(window.size(), 2U);
  window.on_tick();
  window.end(slow);
  window.begin();
  EXPECT_EQ(window.size(), 2U);
  window.on_tick();
  EXPECT_EQ(window.size(), 1U);
  window.end(stuck);
  EXPECT_EQ(window.size(), 1U);
}

TEST(login_queue_test, prefers_the_newest_only_when_it_is_overloaded) {
  login_queue<int> queue;
  for (const auto x : {1, 2, 3, 4, 5})
    queue.push(x, 0);
  EXPECT_EQ(queue.pop(), 1);
  EXPECT_TRUE(queue.take_rejected(500, 3'000).empty());
  EXPECT_EQ(queue.pop(), 2);
  EXPECT_EQ(queue.take_rejected(2'000, 3'000), std::vector{3});
  EXPECT_EQ(queue.pop(), 5);
  EXPECT_EQ(queue.pop(), 4);
  EXPECT_EQ(queue.pop(), std::nullopt);
}

TEST(login_queue_test, rejects_only_at_the_deadline_while_logins_are_stalled) {
  login_queue<int> queue;
  queue.push(1, 0);
  queue.push(2, 1);
  EXPECT_TRUE(queue.take_rejected(2'999, 3'000).empty());
  EXPECT_EQ(queue.take_rejected(3'000, 3'000), std::vector{1});
}

TEST(login_queue_test, rejects_nobody_of_a_burst_that_it_can_serve_in_time) {
  EXPECT_EQ(simulate_storm(2'900).rejections, 0U);
}

TEST(login_queue_test, keeps_the_node_busy_until_a_storm_of_any_size_is_over) {
  for (const std::int64_t clients : {3'500, 5'000, 7'000, 10'000, 50'000})
    EXPECT_LE(simulate_storm(clients).ms, clients * 5 / 4) << clients;
}

} // namespace jindou::actors
