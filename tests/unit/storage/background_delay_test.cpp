#include "storage/state/applier/background_delay.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

using namespace std::chrono_literals;

struct background_delay_test : testing::Test {
  /// With 1,000 queries a second, each of them waits for `length` ms.
  void run(std::chrono::seconds time, std::size_t length, int rate = 1'000) {
    for (const auto end = now + time; now < end;) {
      aut.note_queue(length, now);
      for (int i = 0; i < rate; ++i)
        aut.count_query();
      now += 1s;
    }
    aut.note_queue(0, now);
  }

  background_delay aut;
  background_delay::clock::time_point now;
};

} // namespace

TEST_F(background_delay_test, delays_nothing_while_queries_wait_briefly) {
  run(60s, 23);
  EXPECT_EQ(aut.delay(), 0ms);
}

TEST_F(background_delay_test, delays_nothing_for_few_queries_with_many_turns) {
  run(60s, 2, 2);
  EXPECT_EQ(aut.delay(), 0ms);
}

TEST_F(background_delay_test, grows_with_the_wait_of_the_other_queries) {
  run(60s, 26);
  EXPECT_EQ(aut.delay(), 256ms);
  run(60s, 34);
  EXPECT_EQ(aut.delay(), 1'280ms);
}

TEST_F(background_delay_test, leaves_a_mark_the_time_for_its_log_entry) {
  run(60s, 100);
  EXPECT_EQ(aut.delay(), 2'400ms);
  run(60s, 2'000);
  EXPECT_EQ(aut.delay(), 500ms);
  run(60s, 4'000);
  EXPECT_EQ(aut.delay(), 0ms);
}

TEST_F(background_delay_test, ends_gradually_after_the_overload) {
  run(60s, 45);
  run(1s, 0);
  EXPECT_GT(aut.delay(), 500ms);
  run(3s, 0);
  EXPECT_EQ(aut.delay(), 0ms);
}

TEST_F(background_delay_test, forgets_an_overload_during_an_idle_time) {
  run(60s, 100);
  aut.note_queue(0, now + 3s);
  EXPECT_EQ(aut.delay(), 0ms);
}

} // namespace jindou::storage
