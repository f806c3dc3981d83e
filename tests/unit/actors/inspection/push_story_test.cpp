#include "actors/basics/recording/user_history.hpp"
#include "actors/chat/push/inspection/push_story.hpp"
#include "actors/inspection/port/merged_table.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

namespace {

std::string push_story_of(std::uint64_t seq) {
  table events;
  events.columns = {{"channel"}, {"first_seq"}, {"seq"}, {"event"}, {"cause"}};
  events.rows = {{"g/2", "", "", "push_sent", "sent"},
                 {"other/2", "9", "9", "push_sent", "sent"},
                 {"g/2", "1", "4", "push_failed", "removed"},
                 {"g/2", "1", "4", "push_sent", "sent"},
                 {"g/2", "3", "3", "push_skipped", "blocked"}};
  table res;
  if (!add_push_story(res, events, "g/2", seq))
    return "none";
  return fact_in(res, "push") + ' ' + fact_in(res, "push_cause") + ' '
         + fact_in(res, "push_replaced_by");
}

TEST(push_story_test, prefers_the_own_event_of_a_message_and_a_success) {
  EXPECT_EQ(push_story_of(4), "sent sent ");
  EXPECT_EQ(push_story_of(3), "skipped blocked ");
  EXPECT_EQ(push_story_of(2), "sent sent 4");
  EXPECT_EQ(push_story_of(9), "none");
}

TEST(push_story_test, lets_no_pushes_replace_logins_or_count_as_rejections) {
  user_history x{1 << 20};
  x.make_room_for_pushes();
  x.record({{}, "ann"});
  for (int i = 0; i < 20'000; ++i)
    x.record({{.kind = history_kind::push_failed}, std::to_string(i)});
  EXPECT_EQ(x.find({.uid = "ann"}).total, 1U);
  EXPECT_GT(x.find({.kind = "push"}).total, 100U);
  EXPECT_TRUE(x.rejections_since(0).empty());
  EXPECT_LE(x.bytes(), 1U << 20);
}

} // namespace

} // namespace jindou::actors::inspection
