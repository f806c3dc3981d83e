// Tests that a message which the back end rejects holds up only its channel.

#include "tests/unit/actors/webhooks/notify_world.hpp"

#include <random>

namespace jindou::actors::webhooks {

class held_channels_test : public notify_world {
protected:
  std::string& saved() {
    return logs[1].values[position_name(hook::notify)];
  }

  void store_rejected(std::size_t channels) {
    for (std::size_t i = 0; i < channels; ++i)
      say("stuck" + std::to_string(i), "bad");
  }

  /// Makes the response to a body with a "bad" message arrive after `ms`.
  void delay_bad(std::int64_t ms) {
    services.post = [this, ms, post = services.post](
                      hook which, const auto& body, const auto& done) {
      if (body.find("\"bad") == std::string::npos)
        return post(which, body, done);
      post(which, body, [this, done, due = now + ms](const response& x) {
        late.emplace(due, [done, x] { done(x); });
      });
    };
  }

  /// Like `pass`, but also delivers the delayed responses.
  void wait(std::int64_t ms) {
    for (auto end = now + ms; now < end; pass(poll_interval_ms))
      while (!late.empty() && late.begin()->first <= now)
        late.extract(late.begin()).mapped()();
  }

  std::multimap<std::int64_t, std::function<void()>> late;

  /// Makes one random change to the messages, the back end or the node.
  void disturb(std::minstd_rand& random, std::map<char, int>& counts) {
    constexpr std::array statuses{200U, 200U, 200U, 400U, 500U, 503U, 0U};
    auto what = random() % 40;
    if (what < 28) {
      auto channel = static_cast<char>('a' + what % 6);
      auto text = channel + std::to_string(++counts[channel]);
      say({channel}, (random() % 8 == 0 ? "bad " : "") + text, 1 + what % 2);
    } else if (what < 30) {
      status = statuses.at(random() % statuses.size());
    } else if (what < 33) {
      status_of_bad = statuses.at(random() % statuses.size());
    } else if (what == 33) {
      logs[1].led = !logs[1].led;
    } else if (what == 34) {
      late.clear();
      start();
    } else {
      wait(static_cast<std::int64_t>(random() % 1'500));
    }
  }
};

TEST_F(held_channels_test, other_channels_of_the_group_do_not_wait) {
  start();
  say("a", "a1");
  say("a", "bad");
  say("b", "b1");
  say("a", "a3");
  pass(500);
  say("a", "a4");
  say("b", "b2");
  pass(60'000);
  EXPECT_EQ(delivered(), (texts{"a1", "b1", "b2"}));
  EXPECT_EQ(tested->backlog().channels_held, 1U);
  EXPECT_GE(tested->backlog().lag_ms, 60'000);
  status_of_bad = 200;
  pass(5'000);
  EXPECT_EQ(delivered(), (texts{"a1", "b1", "b2", "bad", "a3", "a4"}));
  EXPECT_EQ(tested->backlog().channels_held, 0U);
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(held_channels_test, a_message_that_gets_no_response_holds_one_channel) {
  start();
  status_of_bad = 0;
  say("a", "bad");
  say("b", "b1");
  pass(1'500);
  EXPECT_EQ(delivered(), texts{"b1"});
}

TEST_F(held_channels_test, finding_a_message_that_hangs_costs_two_timeouts) {
  delay_bad(10'000);
  start();
  status_of_bad = 0;
  say("a", "bad");
  auto others = store_many(1, 99);
  wait(22'000);
  EXPECT_EQ(delivered(), others);
}

TEST_F(held_channels_test, retries_of_messages_that_hang_delay_no_others) {
  delay_bad(10'000);
  start();
  status_of_bad = 0;
  store_rejected(6);
  say("stuck0", "behind");
  wait(150'000);
  for (std::size_t i = 1; i <= 100; ++i) {
    say("b", "other");
    wait(1'000);
    ASSERT_EQ(delivered().size(), i);
    ASSERT_LE(late.size(), 1U);
  }
  status_of_bad = 200;
  wait(150'000);
  EXPECT_EQ(delivered().size(), 107U);
  EXPECT_EQ(tested->backlog().channels_held, 0U);
}

TEST_F(held_channels_test, a_restart_repeats_no_other_channel_and_loses_none) {
  start();
  say("a", "bad");
  say("b", "b1");
  say("a", "a2");
  pass(2'000);
  EXPECT_EQ(std::stoul(saved()), 3U) << "retention must keep the message";
  start();
  pass(2'000);
  start();
  status_of_bad = 200;
  pass(2'000);
  start();
  EXPECT_EQ(delivered(), (texts{"b1", "bad", "a2"}));
  EXPECT_EQ(saved().find(' '), std::string::npos);
}

TEST_F(held_channels_test, continues_from_what_another_leader_has_reported) {
  start();
  say("a", "bad");
  pass(2'000);
  logs[1].led = false;
  pass(100);
  say("b", "b1");
  say("a", "a2");
  auto end = logs[1].entries.size();
  saved() = log_progress{end, {{2, {end - 2}}}}.encode();
  logs[1].led = true;
  status_of_bad = 200;
  pass(6'000);
  EXPECT_EQ(delivered(), texts{"b1"});
}

TEST_F(held_channels_test, many_rejected_messages_do_not_delay_others) {
  start();
  store_rejected(500);
  say("b", "b1");
  pass(500);
  EXPECT_EQ(delivered(), texts{"b1"});
  requests = 0;
  pass(30'000);
  EXPECT_LE(requests, 40U);
}

TEST_F(held_channels_test, a_group_waits_if_it_cannot_hold_more_channels) {
  start();
  store_rejected(log_progress::held_max + 1);
  say("b", "same group");
  pass(1'000);
  say("c", "other group", 2);
  pass(5'000);
  EXPECT_EQ(delivered(), texts{"other group"});
  EXPECT_EQ(tested->backlog().channels_held, log_progress::held_max);
  status_of_bad = 200;
  pass(6'000);
  EXPECT_EQ(delivered().size(), log_progress::held_max + 3);
}

TEST_F(held_channels_test, an_outage_holds_few_channels_and_is_not_flooded) {
  start();
  status = status_of_bad = 503;
  store_rejected(300);
  pass(60'000);
  EXPECT_LE(requests, 125U);
  EXPECT_LE(tested->backlog().channels_held, 10U);
  status = status_of_bad = 200;
  pass(6'000);
  EXPECT_EQ(delivered().size(), 300U);
}

TEST_F(held_channels_test, random_failures_keep_the_order_and_lose_nothing) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    if (seed == 11)
      delay_bad(1'000);
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::minstd_rand random{seed};
    std::map<char, int> counts, reported;
    logs = {{1, {}}, {2, {}}};
    taken.clear();
    start();
    for (int i = 0; i < 400; ++i)
      disturb(random, counts);
    status = status_of_bad = 200;
    logs[1].led = true;
    wait(seed < 11 ? 10'000 : 100'000);
    for (auto text : delivered()) {
      text.erase(0, text.starts_with("bad ") ? 4 : 0);
      auto number = std::stoi(text.substr(1));
      ASSERT_LE(number, reported[text[0]] + 1) << text;
      reported[text[0]] = std::max(reported[text[0]], number);
    }
    EXPECT_EQ(reported, counts);
  }
}

TEST(log_progress_test, uses_only_the_first_number_of_an_invalid_value) {
  EXPECT_EQ(log_progress::decode("5 9 1:5 2:7", 9).encode(), "5 9 1:5 2:7");
  for (const auto* text : {"5", "5 9", "5 9 1:", "5 9 1:6", "5 10 1:5", "5 x"})
    EXPECT_EQ(log_progress::decode(text, 9).encode(), "5") << text;
  EXPECT_EQ(log_progress::decode("", 9).passed, 0U);
}

TEST(log_progress_test, keeps_the_accepted_time_apart_from_the_positions) {
  auto text = log_progress{9, {{1, {5}}}, 7}.encode();
  EXPECT_EQ(log_progress::accepted_ms_of(text), 7);
  EXPECT_EQ(log_progress::decode(text, 9).encode(), "5 9 1:5");
  for (const auto* other : {"", "5", "5 9 1:5", "5@", "5@x", "5@-1"})
    EXPECT_EQ(log_progress::accepted_ms_of(other), 0) << other;
}

TEST_F(held_channels_test, continues_when_the_failing_message_is_changed) {
  start();
  auto& edited = store(1, "bad", {channel_type::group, "a"});
  auto& deleted = store(1, "bad", {channel_type::group, "b"});
  say("a", "after a");
  say("b", "after b");
  pass(3'000);
  ASSERT_EQ(tested->backlog().channels_held, 2U);
  edit(edited, "fixed");
  pass(6'000);
  remove({&deleted});
  pass(6'000);
  EXPECT_EQ(delivered(), (texts{"fixed", "after a", "after b"}));
  EXPECT_EQ(tested->backlog().channels_held, 0U);
}

TEST_F(held_channels_test, reads_a_page_again_before_each_further_request) {
  start();
  status = hang;
  store(1, "first");
  auto& edited = store(1, "old");
  auto& deleted = store(1, "deleted");
  store(1, "last");
  pass(1'000);
  edit(edited, "new");
  remove({&deleted});
  status = 200;
  hanging.at(0)({503});
  pass(2'000);
  EXPECT_EQ(delivered(), (texts{"first", "new", "last"}));
}

} // namespace jindou::actors::webhooks
