#include "tests/unit/actors/webhooks/notify_world.hpp"

namespace jindou::actors::webhooks {

class notify_feed_test : public notify_world {};

TEST_F(notify_feed_test, begins_at_the_end_of_the_log_and_saves_that_at_once) {
  store(1, "old");
  start();
  EXPECT_TRUE(tested->started());
  store(1, "new");
  start();
  EXPECT_EQ(delivered(), texts{"new"});
}

TEST_F(notify_feed_test, does_not_read_a_log_without_new_entries) {
  start();
  store(1, "a");
  EXPECT_EQ(reads_while_idle(), 0U);
  store(2, "b");
  pass(500);
  EXPECT_EQ(delivered(), (texts{"a", "b"}));
}

TEST_F(notify_feed_test, gathers_for_its_interval_unless_a_batch_is_full) {
  start();
  store(1, "first");
  pass(400);
  EXPECT_EQ(requests, 0U);
  pass(100);
  EXPECT_EQ(delivered(), texts{"first"});
  taken.clear();
  auto all = store_many(1, 230);
  pass(100);
  ASSERT_EQ(taken.size(), 3U);
  EXPECT_EQ(taken[2].size(), 30U);
  EXPECT_EQ(delivered(), all);
}

TEST_F(notify_feed_test, sends_everything_in_order_after_a_long_outage) {
  start();
  status = 0;
  auto all = store_many(1, 150);
  now += 3'540'000;
  pass(60'000);
  EXPECT_LE(requests, 60U);
  EXPECT_EQ(tested->backlog().lag_ms, 3'600'000);
  EXPECT_GE(tested->backlog().waiting, 150U);
  status = 200;
  pass(8'000);
  EXPECT_EQ(delivered(), all);
  EXPECT_EQ(tested->backlog().lag_ms, 0);
  EXPECT_EQ(tested->backlog().waiting, 0U);
}

TEST_F(notify_feed_test, writes_one_position_for_messages_and_none_when_idle) {
  start();
  store_many(1, 5);
  auto busy = logs[1].entries.size();
  auto quiet = logs[2].entries.size();
  pass(20'000);
  start();
  pass(20'000);
  EXPECT_EQ(logs[1].entries.size(), busy + 1);
  EXPECT_EQ(logs[2].entries.size(), quiet);
  EXPECT_EQ(delivered().size(), 5U);
}

TEST_F(notify_feed_test, goes_on_where_the_last_leader_has_got_to) {
  start();
  logs[1].led = false;
  auto index = store(1, "theirs").index;
  store(1, "mine");
  pass(2'000);
  EXPECT_EQ(requests, 0U);
  logs[1].values[position_name(hook::notify)] = std::to_string(index);
  logs[1].led = true;
  pass(500);
  EXPECT_EQ(delivered(), texts{"mine"});
}

TEST_F(notify_feed_test, skips_only_the_history_that_a_new_member_has_copied) {
  logs[1].entries.resize(1);
  logs[1].led = false;
  services.copies = [](group_id group) { return group == 1; };
  start();
  store(1, "copied");
  services.copies = [](group_id) { return false; };
  pass(100);
  store(1, "new");
  logs[1].led = true;
  pass(500);
  EXPECT_EQ(delivered(), texts{"new"});
}

TEST_F(notify_feed_test, keeps_its_start_over_a_restart_of_the_service) {
  logs[1].led = false;
  services.copies = [](group_id group) { return group == 1; };
  const auto& kept = (*services.starts)[hook::notify] = logs_now(hook::notify);
  start();
  store(1, "copied");
  services.copies = [](group_id) { return false; };
  pass(100);
  store(1, "new");
  restart(
    std::make_unique<notify_feed>(services, hook::notify, kept, *skipped));
  logs[1].led = true;
  pass(500);
  EXPECT_EQ(delivered(), texts{"new"});
}

TEST_F(notify_feed_test, reports_the_first_messages_of_a_new_cluster) {
  logs[1].entries.resize(1);
  logs[1].led = false;
  start();
  EXPECT_TRUE(tested->started());
  store(1, "first");
  pass(100);
  logs[1].led = true;
  pass(500);
  EXPECT_EQ(delivered(), texts{"first"});
}

TEST_F(notify_feed_test, applies_reloaded_limit_of_rejections) {
  start();
  for (auto number : {"before", "bad", "behind"})
    store(1, number);
  pass(60'000);
  say("other", "elsewhere", 2);
  pass(1'500);
  EXPECT_EQ(delivered(), (texts{"before", "elsewhere"}));
  status_of_bad = 0;
  test::edit(services.config)->webhook.refusals_max = 3;
  pass(10'000);
  EXPECT_EQ(delivered().size(), 2U) << "no answer is no refusal";
  for (auto status : {301U, 429U, 502U, 503U, 504U}) {
    status_of_bad = status;
    pass(10'000);
    EXPECT_EQ(delivered().size(), 2U)
      << status << " says nothing of the message";
  }
  status_of_bad = 400;
  pass(10'000);
  EXPECT_EQ(delivered(), (texts{"before", "elsewhere", "behind"}));
  EXPECT_EQ(count(counter::webhook_notify_dropped), 1U);
}

TEST_F(notify_feed_test, remembers_the_batch_size_that_worked) {
  start();
  body_bytes_max = 10'000;
  auto all = store_many(1, 3'000);
  pass(500);
  EXPECT_EQ(delivered(), all);
  EXPECT_LE(requests - taken.size(), 5U);
  EXPECT_LE(taken.size(), 130U);
  body_bytes_max = SIZE_MAX;
  store_many(1, 5'000);
  pass(500);
  EXPECT_EQ(taken.at(taken.size() - 2).size(), 100U) << "it grows again";
}

TEST_F(notify_feed_test, keeps_the_batch_size_after_a_rejected_message) {
  start();
  say("stuck", "bad");
  store_many(1, 99);
  pass(500);
  taken.clear();
  store_many(1, 100);
  pass(500);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(notify_feed_test, goes_on_while_the_disk_is_full_and_saves_later) {
  start();
  store_full = true;
  store(1, "a");
  pass(5'000);
  EXPECT_FALSE(tested->drained());
  store_full = false;
  pass(2'000);
  start();
  EXPECT_EQ(delivered(), texts{"a"});
}

TEST_F(notify_feed_test, saves_the_last_answer_when_it_stops) {
  start();
  status = hang;
  store(1, "a");
  pass(500);
  stopping = true;
  EXPECT_FALSE(tested->drained());
  hanging.at(0)({200});
  pass(0);
  EXPECT_TRUE(tested->drained());
  start();
  EXPECT_EQ(requests, 1U);
}

TEST_F(notify_feed_test, leaves_agents_to_their_own_address) {
  test::edit(services.config)->webhook.agent_http_addr = "http://agents";
  start(hook::agent);
  start();
  store(1, "agent", {channel_type::agent, "ann@bot"});
  store(1, "person");
  pass(500);
  start(hook::agent);
  EXPECT_EQ(delivered(), (texts{"person", "agent"}));
}

TEST_F(notify_feed_test, lost_the_backlog_when_one_member_had_no_webhook) {
  start();
  services.peers_may_send = [](hook) { return true; };
  restart(std::make_unique<position_eraser>(services, hook::notify,
                                            logs_now(hook::notify)));
  pass(60'000);
  store(1, "meanwhile");
  start();
  EXPECT_EQ(delivered(), texts{"meanwhile"});
}

TEST_F(notify_feed_test, skips_messages_stored_while_it_was_disabled) {
  start();
  store_full = true;
  restart(std::make_unique<position_eraser>(services, hook::notify,
                                            logs_now(hook::notify)));
  EXPECT_FALSE(tested->started());
  store_full = false;
  pass(1'000);
  store(1, "meanwhile");
  start();
  EXPECT_EQ(requests, 0U);
}

TEST_F(notify_feed_test, settles_before_its_interval_and_without_its_back_end) {
  start();
  store(1, "a");
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(delivered(), texts{"a"});
  status = hang;
  store(2, "b");
  EXPECT_EQ(settle(), "the events of msg.notify");
  hanging.at(0)({});
  EXPECT_EQ(settle(), "postponed");
}

TEST_F(notify_feed_test, settles_without_the_groups_of_other_leaders) {
  start();
  logs[2].led = false;
  store(2, "b");
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(requests, 0U);
}

} // namespace jindou::actors::webhooks
