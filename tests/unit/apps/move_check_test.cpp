#include "apps/node/move/move_check.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

namespace {

using actors::move_mark;
using actors::move_phase;

/// v2 was started at time 100, and the move was complete at time 200.
move_facts after_a_move() {
  return {.v2 = {.folder = "v2", .last_start = "OPTIONS-3", .started_ms = 100},
          .has_data = true,
          .mark = {move_phase::complete, 200}};
}

} // namespace

TEST(move_check_test, needs_a_complete_mark_or_the_option) {
  auto x = after_a_move();
  EXPECT_EQ(judge_move(x), move_verdict::moved);
  x.note = x.v2.last_start; // The note outlives a store that is replaced.
  x.mark = {move_phase::unfinished};
  EXPECT_EQ(judge_move(x), move_verdict::unfinished);
  x.mark = {};
  EXPECT_EQ(judge_move(x), move_verdict::not_moved);
  x.receives = true;
  EXPECT_EQ(judge_move(x), move_verdict::receives);
}

TEST(move_check_test, tells_a_new_start_of_v2_from_a_copy_of_its_files) {
  auto x = after_a_move();
  x.v2.started_ms = 300;
  EXPECT_EQ(judge_move(x), move_verdict::v2_started_again);
  x.note = "OPTIONS-3";
  EXPECT_EQ(judge_move(x), move_verdict::moved);
  x.v2.last_start = "OPTIONS-9";
  EXPECT_EQ(judge_move(x), move_verdict::v2_started_again);
}

TEST(move_check_test, accepts_the_store_of_a_release_only_with_data) {
  move_facts x{.v2 = {.folder = "v2"}, .has_released_format = true};
  EXPECT_EQ(judge_move(x), move_verdict::not_moved);
  x.has_data = true;
  EXPECT_EQ(judge_move(x), move_verdict::used_by_release);
  x.has_released_format = false;
  x.note = move_facts::used_by_release;
  EXPECT_EQ(judge_move(x), move_verdict::used_by_release);
  x.mark = {move_phase::unfinished};
  EXPECT_EQ(judge_move(x), move_verdict::unfinished);
  x.mark = {};
  x.has_data = false;
  EXPECT_EQ(judge_move(x), move_verdict::not_moved);
}

TEST(move_check_test, takes_an_unknown_mark_for_an_unfinished_move) {
  EXPECT_EQ((move_mark{move_phase::complete, 17}.value()), "complete 17");
  EXPECT_EQ(move_mark::parse("complete 17").completed_ms, 17);
  EXPECT_EQ(move_mark::parse("").phase, move_phase::none);
  for (const auto* x : {"unfinished", "complete", "complete ", "complete 1x"})
    EXPECT_EQ(move_mark::parse(x).phase, move_phase::unfinished) << x;
}

} // namespace jindou::app
