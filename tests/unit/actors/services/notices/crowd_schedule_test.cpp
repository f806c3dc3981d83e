#include "actors/services/notices/crowd_schedule.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>

namespace jindou::actors {
namespace {

struct crowd_schedule_test : testing::Test {
  static crowd_schedule::clock::time_point at(int ms) {
    return crowd_schedule::clock::time_point{std::chrono::milliseconds{ms}};
  }

  void react(std::uint32_t after) {
    schedule.add(chat_change{.what = chat_change::kind::reactions,
                             .channel = {channel_type::group, "g"},
                             .reactions_after = after});
  }

  std::size_t events_at(int ms) {
    return schedule.take(at(ms), 9).size();
  }

  crowd_schedule schedule;
};

TEST_F(crowd_schedule_test, merges_all_changes_of_an_interval) {
  react(4);
  EXPECT_EQ(events_at(0), 1U);
  react(5);
  schedule.add(chat_change{chat_change::kind::pins, {2, "g"}});
  react(6);
  schedule.set_own_count("g", 1);
  EXPECT_EQ(events_at(2'999), 0U);
  const auto due = schedule.take(at(3'000), 9);
  ASSERT_EQ(due.size(), 1U);
  EXPECT_TRUE(due[0].pins);
  EXPECT_EQ(due[0].reactions_after, 5U);
  EXPECT_EQ(events_at(60'000), 0U);
}

TEST_F(crowd_schedule_test, ignores_what_concerns_one_user_or_no_group) {
  schedule.add(chat_change{chat_change::kind::profile, {2, "g"}, "ann"});
  schedule.add(chat_change{chat_change::kind::receipts, {2, "g"}});
  schedule.add(chat_change{chat_change::kind::pins, {1, "a@b"}});
  EXPECT_EQ(events_at(0), 0U);
  EXPECT_EQ(schedule.next_time(), crowd_schedule::clock::time_point::max());
}

TEST_F(crowd_schedule_test, counts_the_watchers_of_a_node_until_it_is_silent) {
  schedule.set_own_count("g", 1);
  schedule.set_counts_of(2, {{"g", 20}}, at(0));
  schedule.set_counts_of(3, {{"g", 300}}, at(0));
  EXPECT_EQ(events_at(0), 1U);
  schedule.set_counts_of(2, {{"g", 20}}, at(6'000));
  EXPECT_EQ(events_at(6'000), 0U);
  EXPECT_EQ(schedule.watchers_of("g"), 321U);
  EXPECT_EQ(events_at(9'000), 1U);
  EXPECT_EQ(schedule.watchers_of("g"), 21U);
}

TEST_F(crowd_schedule_test, repeats_its_counts_and_says_their_end_once) {
  EXPECT_EQ(schedule.take_own_counts(at(0)), std::nullopt);
  schedule.set_own_count("g", 2);
  const watcher_counts two{{"g", 2}};
  EXPECT_EQ(schedule.take_own_counts(at(0)), two);
  EXPECT_EQ(schedule.take_own_counts(at(2'999)), std::nullopt);
  EXPECT_EQ(schedule.take_own_counts(at(3'000)), two);
  schedule.set_own_count("g", 0);
  EXPECT_EQ(schedule.take_own_counts(at(6'000)), watcher_counts{});
  EXPECT_EQ(schedule.take_own_counts(at(9'000)), std::nullopt);
}

TEST_F(crowd_schedule_test, decodes_only_whole_counts) {
  const watcher_counts all{{"spin", 70'000}};
  const auto bytes = encode_watcher_counts(all);
  EXPECT_EQ(decode_watcher_counts(bytes), all);
  for (std::size_t n = 1; n < bytes.size(); ++n)
    EXPECT_EQ(decode_watcher_counts(byte_span{bytes}.first(n)), std::nullopt);
}

} // namespace
} // namespace jindou::actors
