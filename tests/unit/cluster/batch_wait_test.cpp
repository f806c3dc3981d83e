#include "cluster/batch_wait.hpp"
#include "tests/unit/cluster/host_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

class batch_wait_test : public testing::Test {
protected:
  using ms = std::chrono::milliseconds;

  /// Returns the number of proposals that go on at once.
  std::size_t send(batch_wait::sender_id from, std::size_t messages = 1) {
    aut.add(from, test::proposal(1, from, {messages, "text"}), now);
    return aut.take_due(now).size();
  }

  /// Lets the senders from 1 to `n` wait together, and responds to them.
  void make_active(batch_wait::sender_id n) {
    for (batch_wait::sender_id i = 1; i <= n; ++i)
      EXPECT_EQ(send(i), 1U);
    respond_to(n);
  }

  void respond_to(batch_wait::sender_id n) {
    for (batch_wait::sender_id i = 1; i <= n; ++i)
      aut.note_response(i, i);
  }

  batch_wait aut;
  batch_wait::time_point now{std::chrono::hours{1}};
};

} // namespace

TEST_F(batch_wait_test, never_delays_one_message_after_another) {
  for (batch_wait::sender_id channel = 1; channel < 100; ++channel) {
    EXPECT_EQ(send(channel), 1U);
    aut.note_response(channel, channel);
  }
}

TEST_F(batch_wait_test, never_delays_a_lone_sender_with_a_window) {
  for (int i = 0; i < 100; ++i)
    EXPECT_EQ(send(1), 1U);
}

TEST_F(batch_wait_test, ends_when_every_active_sender_waits) {
  make_active(3);
  EXPECT_EQ(send(1), 0U);
  EXPECT_EQ(send(2), 0U);
  EXPECT_EQ(send(3), 3U);
  respond_to(1);
  EXPECT_EQ(send(1), 1U) << "the others still wait for their responses";
}

TEST_F(batch_wait_test, waits_at_most_four_ms_after_the_first_message) {
  make_active(3);
  EXPECT_EQ(send(1), 0U);
  now += ms{3};
  EXPECT_EQ(send(2), 0U);
  EXPECT_EQ(aut.due(), now + ms{1});
  EXPECT_EQ(aut.take_due(now + ms{1}).size(), 2U);
  EXPECT_FALSE(aut.due());
}

TEST_F(batch_wait_test, waits_only_once_for_senders_that_have_stopped) {
  make_active(8);
  EXPECT_EQ(send(1), 0U);
  now += batch_wait::wait_max;
  EXPECT_EQ(aut.take_due(now).size(), 1U);
  respond_to(1);
  EXPECT_EQ(send(1), 1U);
}

TEST_F(batch_wait_test, forgets_senders_after_a_quiet_time) {
  make_active(8);
  now += 2 * batch_wait::activity_period;
  EXPECT_EQ(send(1), 1U);
}

TEST_F(batch_wait_test, ends_at_a_large_batch) {
  make_active(8);
  EXPECT_EQ(send(1, batch_wait::entries_enough - 1), 0U);
  EXPECT_EQ(send(2), 2U);
}

TEST_F(batch_wait_test, passes_another_command_at_once_and_keeps_the_order) {
  make_active(8);
  EXPECT_EQ(send(1), 0U);
  aut.add(1, test::proposal(1, 9, {"x"}, command::members_add::declared.code),
          now);
  const auto all = aut.take_due(now);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[1]->request, 9U);
}

} // namespace jindou::cluster
