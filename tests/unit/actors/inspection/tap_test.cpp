#include "actors/inspection/trace_queries/tap.hpp"
#include "messages/basics/hash.hpp"
#include "tests/unit/actors/inspection/message_story.hpp"

#include <gtest/gtest.h>

#include <algorithm>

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

/// Returns a stream event of `bot` in g1 that has waited for its channel.
actors::stream_trace delta_that_waited(std::int64_t waited_us) {
  actors::stream_trace x{{2, "g1"}, "bot", "stream.delta", "main", 9};
  x.began_us = x.found_us = 1'000;
  x.proposed_us = 1'000 + waited_us;
  x.ended_us = 3'000 + waited_us;
  return x;
}

TEST_F(tap_test, shows_the_stream_events_of_a_channel_and_of_their_sender) {
  to.streams().add(delta_that_waited(4'000'000));
  to.streams().add(delta_that_waited(0));
  const auto about = [this](actor_name of, std::int64_t after_us = 0) {
    const tap_question what{std::move(of), {}, after_us, 5'000'000};
    tapped found{to.look(), what};
    found.add_stream_events(to.streams());
    texts res(found.all().size());
    std::ranges::transform(found.all(), res.begin(), &tapped::event::about);
    return res;
  };
  const texts both{"stream.delta (main) from bot, 2 ms",
                   "stream.delta (main) from bot, 4002 ms, of which 4000 ms in "
                   "the channel's queue"};
  EXPECT_EQ(about(channel_key{2, "g1"}), both);
  EXPECT_EQ(about(user_name{"bot"}), both);
  EXPECT_EQ(about(user_name{"bot"}, 3'000), texts{both[1]});
  EXPECT_TRUE(about(channel_key{2, "g2"}).empty());
  EXPECT_TRUE(about(user_name{"u1"}).empty());
}

TEST_F(tap_test, keeps_messages_and_slow_events_in_a_flood_of_stream_events) {
  accept(1, "n", 2'001);
  to.streams().add(delta_that_waited(actors::slow_stream_event_us));
  const std::vector<traces::push_to> readers(100);
  for (int i = 0; i < 20'000; ++i) {
    to.streams().add(delta_that_waited(0));
    to.pushed({}, readers, actors::steady_us());
  }
  EXPECT_EQ(events(channel_key{2, "g1"}).size(), 4U);
  const auto kept = to.streams().find([](const auto&) { return true; });
  EXPECT_LT(kept.size() * sizeof(actors::stream_trace), bytes_max / 16);
  EXPECT_EQ(std::ranges::count(kept, 3'000 + actors::slow_stream_event_us,
                               &actors::stream_trace::ended_us),
            1);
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
