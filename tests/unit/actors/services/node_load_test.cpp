#include "actors/chat/marks/service/mark_batches.hpp"
#include "actors/services/node_load.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace jindou::actors {

namespace {

struct node_load_test : testing::Test {
  /// Works at `rate` per second for `ms`. Returns how long a wait of a second
  /// then is.
  std::int64_t wait_after(std::uint64_t rate, int ms) {
    for (load.note(work, now); ms > 0; ms -= 100) {
      work += rate / 10;
      now += std::chrono::milliseconds{100};
      load.note(work, now);
    }
    return load.shorten(std::chrono::seconds{1}).count();
  }

  /// Returns the time in which each of 32 Raft groups gets one entry.
  std::int64_t cycle_of_commands() const {
    mark_batches all{pace_of_commands};
    all.change_pace(mark_round_at(load.level(), 2).pace);
    for (group_id group = 0; group < 32; ++group)
      all.add(group, {.receipts = {1, command::receipt_mark{}}}, {});
    std::int64_t res = 0;
    for (auto x = all.take(); !x.batches.empty(); x = all.take())
      res += x.pause.count();
    return res;
  }

  node_load load;
  std::uint64_t work = 1'000'000; // A service can restart on a running node.
  node_load::clock::time_point now;
};

} // namespace

TEST_F(node_load_test, lets_waits_grow_with_the_load_up_to_their_full_length) {
  EXPECT_EQ(wait_after(0, 0), 125);
  EXPECT_EQ(wait_after(2'000, 2'000), 125);
  EXPECT_EQ(cycle_of_commands(), 0);
  EXPECT_EQ(wait_after(3'500, 2'000), 781);
  EXPECT_EQ(wait_after(4'000, 2'000), 1'000);
  EXPECT_EQ(wait_after(90'000, 2'000), 1'000);
  EXPECT_EQ(cycle_of_commands(), 512);
}

TEST_F(node_load_test,
       collects_marks_for_longer_only_if_they_can_share_a_flush) {
  EXPECT_EQ(mark_round_at(0, 2).time.count(), 128);
  EXPECT_EQ(mark_round_at(0, 2).pace.entries_per_round, 32U);
  EXPECT_EQ(mark_round_at(0, 1).time.count(), 32);
  EXPECT_EQ(mark_round_at(0.5, 9).time.count(), 80);
  EXPECT_EQ(mark_round_at(1, 9).time.count(), 32);
  EXPECT_EQ(mark_round_at(1, 9).pace.entries_per_round, 4U);
}

TEST_F(node_load_test, follows_a_burst_at_once_and_its_end_after_a_second) {
  EXPECT_EQ(wait_after(40'000, 100), 1'000);
  EXPECT_EQ(wait_after(0, 1'800), 1'000);
  EXPECT_EQ(wait_after(0, 100), 125);
}

TEST_F(node_load_test, spreads_the_work_over_a_long_time_without_a_sample) {
  wait_after(5'000, 1'000);
  load.note(work + 10'000, now + std::chrono::minutes{1});
  EXPECT_EQ(load.shorten(std::chrono::seconds{1}).count(), 125);
}

} // namespace jindou::actors
