#include "actors/chat/streams/service/serving_clock.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace jindou::actors {

namespace {

/// The log grows by one entry a second, and the wait is ten minutes.
std::uint64_t old_entry_at(serving_clock& clock, std::uint64_t second) {
  return clock.note(serving_clock::time_point{std::chrono::seconds{second}},
                    second, std::chrono::minutes{10});
}

} // namespace

TEST(serving_clock_test, lets_a_new_leader_wait_the_whole_time) {
  serving_clock clock;
  for (std::uint64_t second = 9'000; second < 9'600; second += 5)
    ASSERT_EQ(old_entry_at(clock, second), 0U);
  EXPECT_EQ(old_entry_at(clock, 9'600), 9'000U);
  EXPECT_EQ(old_entry_at(clock, 9'605), 9'005U);
}

TEST(serving_clock_test, does_not_count_the_time_of_a_paused_process) {
  serving_clock clock;
  old_entry_at(clock, 1);
  for (std::uint64_t second = 9'000; second < 9'585; second += 5)
    ASSERT_EQ(old_entry_at(clock, second), 0U);
  EXPECT_EQ(old_entry_at(clock, 9'585), 1U);
}

} // namespace jindou::actors
