#include "actors/inspection/stored/chat_states.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

namespace {

TEST(chat_states_test, explains_the_tick_of_a_message) {
  EXPECT_EQ(tick_state({"ben", 5, 5}, 5, false), "read");
  EXPECT_EQ(tick_state({"ben", 5, 5}, 5, true), "read");
  EXPECT_EQ(tick_state({"ben", 4, 5}, 5, false), "delivered");
  EXPECT_EQ(tick_state({"ben", 4, 5}, 5, true), "hides_reading");
  EXPECT_EQ(tick_state({"ben", 4, 4}, 5, true), "not_marked");
  EXPECT_EQ(tick_state({"ben", 0, 0}, 5, false), "never_marked");
  EXPECT_EQ(tick_state({"ben", 9, 9, 5}, 5, false), "joined_later");
}

TEST(chat_states_test, explains_a_forbidden_watch) {
  presence_facts x;
  EXPECT_EQ(watch_state(x, true), "never_wrote");
  x.has_written = x.watcher_may_read = true;
  EXPECT_EQ(watch_state(x, true), "no_shared_chat");
  x.user_may_read = true;
  EXPECT_EQ(watch_state(x, true), "online");
  EXPECT_EQ(watch_state(x, false), "offline");
  x.denied = true;
  EXPECT_EQ(watch_state(x, true), "has_blocked");
  x.hidden = true;
  EXPECT_EQ(watch_state(x, true), "hides_presence");
}

} // namespace

} // namespace jindou::actors::inspection
