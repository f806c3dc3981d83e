#include "actors/inspection/trace_queries/tap.hpp"
#include "messages/basics/hash.hpp"
#include "tests/unit/actors/inspection/message_story.hpp"

#include <gtest/gtest.h>

namespace jindou::test {
namespace {

struct tap_test : testing::Test, message_story {
  std::vector<std::string> events(actor_name of,
                                  std::vector<connection_id> open = {}) const {
    tap_question what{std::move(of), std::move(open), before - 1,
                      actors::steady_us()};
    std::vector<std::string> res;
    tapped found{to.look(), what};
    for (auto& x : found.all())
      res.push_back(x.what);
    return res;
  }

  std::int64_t before = actors::steady_us();
};

using texts = std::vector<std::string>;

TEST_F(tap_test, follows_a_channel) {
  accept(1, "n", 2'001);
  push(2'001, {{5}});
  message_id id = 2'001;
  to.acked(5, {&id, 1});
  read(2, "m", "another");
  EXPECT_EQ(events(channel_key{2, "g1"}),
            (texts{"read", "submitted to the channel", "proposed to the log",
                   "answered", "pushed", "acknowledged"}));
}

TEST_F(tap_test, follows_a_stored_message_that_was_sent_on_another_node) {
  push(2'001, {{5}});
  push(2'002, {{5}});
  tap_question what{
    channel_key{2, "g1"}, {}, before - 1, actors::steady_us(), {2'002}};
  tapped found{to.look(), what};
  ASSERT_EQ(found.all().size(), 1u);
  EXPECT_EQ(found.all()[0].id, 2'002u);
}

TEST_F(tap_test, follows_what_a_user_sends_and_gets) {
  to.note(trace_event::opened, 5, "u2");
  accept(1, "n", 2'001);
  push(2'001, {{5}, {6}});
  message_id id = 2'001;
  to.acked(5, {&id, 1});
  to.acked(6, {&id, 1});
  EXPECT_EQ(events(user_name{"u2"}, {5}),
            (texts{"logged in", "pushed", "acknowledged"}));
  EXPECT_EQ(events(user_name{"u1"}, {1}).front(), "read");
  EXPECT_TRUE(events(user_name{"u3"}).empty());
}

TEST_F(tap_test, begins_where_the_last_look_ended) {
  accept(1, "n", 2'001);
  auto now = actors::steady_us();
  tap_question what{channel_key{2, "g1"}, {}, now, now + 1};
  EXPECT_TRUE((tapped{to.look(), what}.all().empty()));
}

TEST_F(tap_test, shows_as_many_rows_as_are_left) {
  accept(1, "n", 2'001);
  tap_question what{channel_key{2, "g1"}, {}, before - 1, actors::steady_us()};
  auto res = rows_of(tapped{to.look(), what}.all(), 2, clock_pair::read());
  ASSERT_EQ(res.rows.size(), 2u);
  EXPECT_EQ(res.rows[0][2], "g1/2");
}

} // namespace
} // namespace jindou::test
