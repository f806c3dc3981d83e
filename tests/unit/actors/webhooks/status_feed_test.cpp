#include "actors/http/webhooks/status_feed.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

class status_feed_test : public feed_world {
protected:
  status_feed_test() {
    restart(std::make_unique<status_feed>(services, &sessions));
  }

  void change(std::string_view uid, bool online) {
    // Another device is online, so that the two counts differ.
    auto on_change = std::exchange(sessions.on_change, nullptr);
    sessions.apply_own({uid, {8, 1}, true});
    sessions.apply_own({uid, {7, 2}, !online});
    sessions.on_change = on_change;
    sessions.apply_own({uid, {7, 2}, online});
  }

  session_ledger sessions;
};

TEST_F(status_feed_test, lets_later_logins_pass_a_batch_that_hangs_or_fails) {
  status_of_bad = hang;
  change("bad", true);
  pass(0);
  change("a-x", true);
  pass(500);
  status_of_bad = 500;
  hanging.at(0)({});
  pass(3'000);
  change("b", false);
  pass(0);
  EXPECT_EQ(delivered(), (texts{"a-x-2-1-7-1-2", "b-2-0-7-0-1"}));
  status_of_bad = 200;
  pass(1'000);
  EXPECT_EQ(delivered().back(), "bad-2-1-7-1-2");
  EXPECT_EQ(tested->backlog().waiting, 0U);
}

TEST_F(status_feed_test, never_reports_a_login_after_its_logout) {
  status = hang;
  change("a", true);
  pass(0);
  status = 200;
  change("a", false);
  pass(900);
  // Advance the clock, so that the new status change is sent before the old one
  // is retried.
  now += 100;
  hanging.at(0)({});
  pass(1'000);
  EXPECT_EQ(delivered(), (texts{"a-2-1-7-1-2", "a-2-0-7-0-1"}));
}

TEST_F(status_feed_test, divides_a_list_that_is_too_large_and_keeps_the_order) {
  // The failed entries of one user are otherwise always sent together.
  status = 503;
  texts expected;
  expected.reserve(200);
  for (int i = 0; i < 200; ++i) {
    change("a", i % 3 == 0);
    expected.emplace_back(i % 3 == 0 ? "a-2-1-7-1-2" : "a-2-0-7-0-1");
  }
  pass(2'000);
  status = 200;
  body_bytes_max = 500;
  pass(10'000);
  EXPECT_EQ(delivered(), expected);
  // The first round tries a larger size once.
  for (const auto online : {true, false}) {
    requests = 0;
    for (int i = 0; i < 50; ++i)
      change(std::to_string(i), online);
    pass(1'000);
  }
  EXPECT_EQ(delivered().size(), 300U);
  EXPECT_EQ(requests, 2U) << "The size that worked is remembered.";
}

TEST_F(status_feed_test, pauses_between_retries_of_entries_that_never_fit) {
  body_bytes_max = 1;
  for (int i = 0; i < 100; ++i)
    change(std::to_string(i % 10), true);
  pass(10'000);
  EXPECT_LT(requests, 500U);
  pass(400'000);
  EXPECT_EQ(count(counter::webhook_status_dropped), 100U);
}

TEST_F(status_feed_test, gives_up_after_five_minutes) {
  change("bad", true);
  pass(300'000);
  EXPECT_EQ(tested->backlog().lag_ms, 300'000);
  pass(2'000);
  EXPECT_EQ(count(counter::webhook_status_dropped), 1U);
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(status_feed_test, neither_delays_others_nor_alerts_for_one_bad_entry) {
  for (int i = 0; i < 50; ++i)
    change(i == 20 ? "bad" : std::to_string(i), true);
  pass(61'000);
  EXPECT_EQ(delivered().size(), 49U);
  EXPECT_EQ(tested->backlog().service_lag_ms(), 0);
  pass(300'000);
  EXPECT_EQ(count(counter::webhook_service_losses), 0U);
}

TEST_F(status_feed_test, alerts_of_an_outage_and_of_two_rejected_users) {
  for (const auto& [failure, users] : {std::pair{503U, 1}, {500U, 2}}) {
    status = failure;
    for (int i = 0; i < users; ++i)
      change(std::to_string(failure + i), true);
    pass(61'000);
    EXPECT_GT(tested->backlog().service_lag_ms(), 60'000) << failure;
    pass(300'000);
  }
  EXPECT_EQ(count(counter::webhook_service_losses), 3U);
}

TEST_F(status_feed_test, drops_failed_entries_first_at_the_memory_limit) {
  change("bad", true);
  pass(0);
  for (int i = 0; i < 5; ++i)
    change(std::string(status_feed::bytes_max / 4, 'u'), true);
  EXPECT_EQ(tested->backlog().waiting, 4U);
  EXPECT_EQ(count(counter::webhook_status_dropped), 2U);
}

TEST_F(status_feed_test, posts_all_at_once_when_it_stops) {
  change("a", true);
  pass(0);
  for (std::size_t i = 0; i <= status_feed::batch_max; ++i)
    change(std::to_string(i), false);
  EXPECT_FALSE(tested->drained());
  stopping = true;
  pass(0);
  EXPECT_EQ(taken.size(), 3U);
  EXPECT_TRUE(tested->drained());
}

TEST_F(status_feed_test, settles_before_its_interval_and_without_its_back_end) {
  change("a", true);
  pass(0);
  change("b", true);
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(delivered().size(), 2U);
  status = hang;
  change("c", true);
  EXPECT_EQ(settle(), "the events of user.onlinestatus");
  hanging.at(0)({});
  EXPECT_EQ(settle(), "postponed");
}

} // namespace jindou::actors::webhooks
