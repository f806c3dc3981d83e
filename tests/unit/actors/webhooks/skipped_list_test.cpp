// Tests when `msg.notify` skips a message, and the list that keeps it.

#include "tests/unit/actors/webhooks/notify_world.hpp"

namespace jindou::actors::webhooks {

class skipped_list_test : public notify_world {
protected:
  using action = skipped_request::action;

  skipped_list_test() {
    allow_refusals(1'000);
    start();
  }

  /// Runs a command. Returns the channel and the outcome of each message.
  texts run(action what, message_id id = 0) {
    auto res = std::make_shared<texts>();
    auto done = [res](const result<skipped_report>& x) {
      if (!x)
        return static_cast<void>(res->emplace_back("error"));
      for (const auto& one : x->messages)
        res->push_back(one.channel.id + ':' + one.outcome);
    };
    skipped->run({what, id, make_reply<skipped_report>(done)});
    pass(0);
    return *res;
  }

  /// Makes the feed skip one message of a channel, and returns its id.
  message_id skip_in(const std::string& channel, group_id group = 1) {
    auto id = say(channel, "bad", group);
    say("fine", "good");
    pass(3'000);
    taken.clear();
    return id;
  }

  /// Saves a later position of group 2, as another node that leads it would.
  void save_elsewhere(std::int64_t accepted_ms) {
    logs[2].led = false;
    logs[2].entries.emplace_back();
    logs[2].values[position_name(hook::notify)]
      = log_progress{logs[2].entries.size(), {}, accepted_ms}.encode();
  }
};

TEST_F(skipped_list_test, skips_within_seconds_once_others_are_accepted) {
  say("a", "bad");
  pass(120'000);
  EXPECT_EQ(run(action::list), texts{}) << "the back end may reject everything";
  say("b", "b1");
  pass(3'000);
  EXPECT_EQ(delivered(), texts{"b1"});
  EXPECT_EQ(count(counter::webhook_notify_dropped), 1U);
}

TEST_F(skipped_list_test, skips_once_a_later_message_of_the_channel_passes) {
  for (const auto* text : {"bad", "a2", "a3"})
    say("a", text);
  pass(10'000);
  EXPECT_EQ(delivered(), (texts{"a2", "a3"}));
  EXPECT_EQ(run(action::list), texts{"a:"});
  EXPECT_EQ(tested->backlog().channels_held, 0U);
}

TEST_F(skipped_list_test, finds_an_accepted_message_after_many_rejected_ones) {
  for (int i = 0; i < 40; ++i)
    say("a", "bad");
  pass(60'000);
  EXPECT_EQ(run(action::list), texts{});
  say("a", "good");
  pass(180'000);
  EXPECT_EQ(delivered(), texts{"good"});
  EXPECT_EQ(run(action::list).size(), 40U);
  EXPECT_EQ(tested->backlog().channels_held, 0U);
}

TEST_F(skipped_list_test, a_back_end_that_rejects_everything_loses_nothing) {
  status = 500;
  const auto all = store_many(1, 30);
  pass(600'000);
  EXPECT_LE(requests, 1'200U);
  status = 200;
  pass(10'000);
  EXPECT_EQ(delivered(), all);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 0U);
}

TEST_F(skipped_list_test, tries_no_later_message_unless_it_may_skip) {
  allow_refusals(0);
  say("a", "bad");
  say("a", "a2");
  pass(60'000);
  allow_refusals(1'000);
  status_of_bad = 503;
  pass(60'000);
  EXPECT_EQ(delivered(), texts{});
}

TEST_F(skipped_list_test, skips_within_seconds_if_another_node_is_accepted) {
  say("a", "bad");
  say("a", "bad");
  pass(60'000);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 0U);
  save_elsewhere(now);
  pass(5'000);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 2U);
}

TEST_F(skipped_list_test, saves_only_the_time_of_an_accepted_request) {
  const auto& saved = logs[1].values[position_name(hook::notify)];
  allow_refusals(3);
  auto before = now;
  say("b", "b1");
  pass(2'000);
  auto time = log_progress::accepted_ms_of(saved);
  EXPECT_GE(time, before);
  auto id = say("a", "bad");
  pass(10'000);
  EXPECT_GE(std::stoul(saved), id % 1'000'000) << "the skip is saved";
  EXPECT_EQ(log_progress::accepted_ms_of(saved), time);
}

TEST_F(skipped_list_test, other_nodes_cause_no_early_skip_in_an_outage) {
  auto before_outage = now;
  status = 500;
  say("a", "a1");
  pass(1'000);
  // These are a position without a request, a late save and a wrong clock.
  for (auto time : {std::int64_t{0}, before_outage, now + 60'000}) {
    save_elsewhere(time);
    pass(10'000);
  }
  pass(120'000);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 0U);
}

TEST_F(skipped_list_test, a_node_that_is_always_rejected_stops_quick_skips) {
  status = 401;
  for (std::size_t i = 0; i <= skipped_list::entries_max; ++i)
    say(std::to_string(i), "text");
  pass(5'000);
  save_elsewhere(now);
  pass(10'000);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 0U);
}

TEST_F(skipped_list_test, skips_a_series_only_up_to_the_last_accepted_request) {
  for (const auto* text : {"bad", "bad", "bad", "a4"})
    say("a", text);
  pass(1'000); // Later messages of the channel are not tried yet.
  say("b", "b1");
  pass(1'000);
  status = 500;
  say("a", "a5");
  pass(60'000);
  EXPECT_EQ(count(counter::webhook_notify_dropped), 4U);
  status = 200;
  pass(5'000);
  EXPECT_EQ(delivered(), (texts{"b1", "a5"}));
}

TEST_F(skipped_list_test, skips_after_the_limit_without_other_requests) {
  allow_refusals(5);
  say("a", "bad");
  pass(10'000);
  EXPECT_EQ(requests, 5U);
  EXPECT_EQ(run(action::list), texts{"a:"});
}

TEST_F(skipped_list_test, skips_nothing_that_the_list_could_not_store) {
  store_full = true;
  skip_in("a");
  say("a", "a2");
  pass(10'000);
  EXPECT_EQ(delivered(), texts{});
  store_full = false;
  pass(2'000);
  EXPECT_EQ(delivered(), texts{"a2"});
  EXPECT_EQ(run(action::list), texts{"a:"});
}

TEST_F(skipped_list_test, keeps_a_message_until_it_is_sent_or_dropped) {
  auto first = skip_in("1 a\n");
  skip_in("b", 2);
  auto third = skip_in("c");
  start();
  logs[1].led = logs[2].led = false;
  EXPECT_EQ(run(action::resend, first), texts{"1 a\n:status 500"});
  EXPECT_EQ(run(action::drop, third), texts{"c:dropped"});
  status_of_bad = 503;
  EXPECT_EQ(run(action::resend), (texts{"1 a\n:status 503", "b:not tried"}));
  status_of_bad = 200;
  EXPECT_EQ(run(action::resend), (texts{"1 a\n:sent", "b:sent"}));
  EXPECT_EQ(delivered(), (texts{"bad", "bad"}));
  start();
  EXPECT_EQ(run(action::list), texts{});
}

TEST_F(skipped_list_test, does_not_send_a_purged_message) {
  skip_in("a");
  purged.insert("a");
  status_of_bad = 200;
  EXPECT_EQ(run(action::resend), texts{"a:removed"});
  EXPECT_EQ(delivered(), texts{});
  EXPECT_EQ(run(action::list), texts{});
}

TEST_F(skipped_list_test, rejects_a_second_change_while_one_is_running) {
  skip_in("a");
  status_of_bad = hang;
  run(action::resend);
  EXPECT_EQ(run(action::drop), texts{"error"});
  EXPECT_EQ(run(action::list), texts{"a:"});
}

TEST_F(skipped_list_test, keeps_only_the_newest_entries) {
  auto add = [this](message_id id, std::string channel) {
    skipped->add(1, {id, {channel_type::group, std::move(channel)}},
                 [](bool stored) { EXPECT_TRUE(stored); });
    pass(0);
  };
  for (message_id id = 1; id <= skipped_list::entries_max + 1; ++id)
    add(id, std::to_string(id));
  auto all = run(action::list);
  EXPECT_EQ(all.size(), skipped_list::entries_max);
  EXPECT_EQ(all.at(0), "2:");
  run(action::drop);
  for (message_id id = 1'000; id < 1'003; ++id)
    add(id, std::string(skipped_list::bytes_max / 3, 'x'));
  EXPECT_EQ(run(action::list).size(), 2U);
}

} // namespace jindou::actors::webhooks
