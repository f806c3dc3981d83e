#include "apps/node/start/start_deadline.hpp"

#include <gtest/gtest.h>

namespace jindou {

using namespace std::chrono_literals;

TEST(ready_deadline_test, gave_up_a_store_that_only_takes_its_time) {
  app::ready_deadline::clock::time_point begin{};
  app::ready_deadline aut{begin, 60s};
  for (std::uint32_t ready = 1; ready <= 3; ++ready) {
    EXPECT_TRUE(aut.holds(begin + ready * 50s - 1s, ready - 1)) << ready;
    EXPECT_TRUE(aut.holds(begin + ready * 50s, ready)) << ready;
  }
  EXPECT_TRUE(aut.holds(begin + 210s, 3));
  EXPECT_FALSE(aut.holds(begin + 210s + 1ms, 3));
}

TEST(ready_deadline_test, gives_up_when_nothing_gets_ready) {
  app::ready_deadline::clock::time_point begin{};
  app::ready_deadline aut{begin, 60s};
  EXPECT_TRUE(aut.holds(begin + 60s, 0));
  EXPECT_FALSE(aut.holds(begin + 61s, 0));
}

TEST(await_reply_test, returns_what_is_answered) {
  EXPECT_EQ(*app::await_reply<int>([](auto to) { to->answer(7); }, 0s), 7);
}

TEST(await_reply_test, gives_up_and_takes_no_harm_from_a_late_answer) {
  reply_ptr<int> held;
  auto got = app::await_reply<int>([&](auto to) { held = std::move(to); }, 0s);
  EXPECT_EQ(got.error(), errc::unknown);
  held->answer(7);
}

} // namespace jindou
