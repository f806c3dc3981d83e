#include "actors/http/webhooks/offline_feed.hpp"
#include "actors/http/webhooks/presence/presence_inlet.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

class offline_feed_test : public feed_world {
protected:
  offline_feed_test() {
    inbox.wake = [] {};
    start();
  }

  void start() {
    sessions = {};
    history = delivery_history{history_bytes_max};
    const auto queue = [this](const auto& f) {
      inbox.add(f, true);
      if (!is_inbox_late)
        inbox.run();
    };
    inlet = std::make_unique<presence_inlet>(queue, queue, sessions, history);
    restart(std::make_unique<offline_feed>(services, logs_now(hook::offline),
                                           &sessions, &history, &inbox));
  }

  logged_message& deliver(const char* number, channel_key to, group_id in = 1) {
    inlet->before_message(in, logs[in].entries.size() + 1);
    return store(in, number, std::move(to));
  }

  static online_device phone_at(node_id node) {
    return {connection_id_of(node, 1, 1), 0, device_level::master};
  }

  void phone(std::string_view uid, bool online) const {
    inlet->on_own_change({uid, phone_at(1), online});
  }

  void change_members(const texts& joining, const texts& leaving) {
    inlet->before_change({team, joining, leaving});
    for (auto& uid : joining) {
      subscribers[team.id].insert(uid);
      joined_ms[uid] = static_cast<std::uint64_t>(now);
    }
    for (auto& uid : leaving)
      subscribers[team.id].erase(uid);
    ++list_version;
  }

  /// Returns the sorted receivers in the accepted report of a message.
  texts named_in(const char* number) const {
    for (auto& x : taken)
      if (x["client_msg_no"] == number) {
        auto res = x["to_uids"].get<texts>();
        std::ranges::sort(res);
        return res;
      }
    return {"no report"};
  }

  texts receivers_of(channel_key to) {
    taken.clear();
    deliver("m", std::move(to));
    pass(100);
    return named_in("m");
  }

  void add_unlogged(const char* number, message_seq seq,
                    std::string_view payload = {}) {
    push_content x{{channel_type::temp, "t"}, "t", {}};
    auto& m = x.items.emplace_back().stored;
    m.body.client_msg_no = number;
    m.body.payload = payload;
    m.seq = seq;
    m.time = static_cast<std::uint64_t>(now);
    static_cast<offline_feed&>(*tested).add(
      x, {std::make_shared<texts>(texts{"ben"})});
  }

  const channel_key team{channel_type::group, "team"};
  std::size_t history_bytes_max = delivery_history::default_bytes_max;
  session_ledger sessions;
  delivery_history history;
  task_inbox inbox;
  /// Tasks wait as if they had arrived after the reporter began its step.
  bool is_inbox_late = false;
  std::unique_ptr<presence_inlet> inlet;
  /// A payload whose JSON takes a quarter of `offline_feed::bytes_max`.
  const std::string large = std::string(offline_feed::bytes_max / 16 * 3, 'x');
};

TEST_F(offline_feed_test, lists_only_offline_receivers_as_muted) {
  change_members({"ann", "ben", "cat", "dan"}, {});
  deliver("nobody", team);
  pass(100);
  for (const auto* uid : {"ann", "ben", "cat", "stranger"})
    muted_rows.push_back(keyed::values_of(keyed::muted_row{team, uid}));
  phone("cat", true);
  deliver("some", team);
  pass(100);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_FALSE(taken[0].contains("muted_uids"));
  EXPECT_EQ(named_in("some"), (texts{"ben", "dan"}));
  EXPECT_EQ(taken[1]["muted_uids"].get<texts>(), texts{"ben"});
}

TEST_F(offline_feed_test, lists_offline_receivers_except_the_sender) {
  using namespace channel_type;
  subscribers["g"] = {"____system", "ann", "ben", "cat"};
  subscribers["eve"] = {"cat", "eve"};
  phone("ben", true);
  sessions.apply_own({"cat", {9, 1, device_level::slave}, true});
  EXPECT_EQ(receivers_of({group, "g"}), texts{"cat"});
  EXPECT_EQ(receivers_of({group, "g____cmd"}), texts{"cat"});
  EXPECT_EQ(receivers_of({visitors, "eve"}), (texts{"cat", "eve"}));
  EXPECT_EQ(receivers_of({customer_service, "dan|shop"}), texts{"dan"});
  EXPECT_EQ(receivers_of({person, "ann@cat____cmd"}), texts{"cat"});
  EXPECT_EQ(receivers_of({agent, "ann@bot"}), texts{"no report"});
  EXPECT_EQ(receivers_of({person, "ann@ben"}), texts{});
  phone("ann", true);
  EXPECT_EQ(receivers_of({person, "ann@ben"}), texts{"no report"});
}

TEST_F(offline_feed_test, does_not_read_a_log_without_new_entries) {
  deliver("a", {channel_type::person, "ann@ben"});
  EXPECT_EQ(reads_while_idle(), 0U);
  EXPECT_EQ(receivers_of({channel_type::person, "ann@ben"}), texts{"ben"});
}

TEST_F(offline_feed_test, reports_a_message_that_is_newer_than_the_step) {
  const channel_key chat{channel_type::person, "ann@ben"};
  phone("ann", true);
  phone("ben", true);
  EXPECT_EQ(receivers_of(chat), texts{"no report"});
  phone("ben", false);
  is_inbox_late = true;
  EXPECT_EQ(receivers_of(chat), texts{"ben"});
}

TEST_F(offline_feed_test, undoes_a_list_change_that_is_newer_than_the_step) {
  change_members({"ben"}, {});
  status = 503;
  deliver("m", team);
  pass(100);
  is_inbox_late = true;
  change_members({"cat"}, {"ben"});
  status = 200;
  pass(5'000);
  EXPECT_EQ(named_in("m"), texts{"ben"});
}

TEST_F(offline_feed_test, passes_a_chat_by_who_was_online_at_its_delivery) {
  const channel_key chat{channel_type::person, "ann@ben"};
  phone("ann", true);
  deliver("before", chat);
  phone("ben", true);
  deliver("during", chat);
  pass(100);
  deliver("last", chat);
  phone("ben", false);
  pass(5'000);
  EXPECT_EQ(delivered(), texts{"before"});
  start();
  pass(5'000);
  EXPECT_EQ(delivered(), texts{"before"});
}

TEST_F(offline_feed_test, divides_receivers_that_do_not_fit_into_a_request) {
  for (int i = 0; i < 1'000; ++i)
    subscribers["team"].insert(std::to_string(i));
  // The requests with this uid fail after others have been accepted.
  subscribers["team"].insert("bad");
  body_bytes_max = 2'000;
  deliver("m", team);
  pass(2'000);
  EXPECT_GT(taken.size(), 1U);
  EXPECT_EQ(count(counter::webhook_reports), 0U);
  status_of_bad = 200;
  pass(5'000);
  std::multiset<std::string> named;
  for (const auto& x : taken)
    for (const auto& uid : x["to_uids"])
      named.insert(uid.get<std::string>());
  EXPECT_TRUE(std::ranges::equal(named, subscribers["team"]));
  EXPECT_EQ(count(counter::webhook_reports), 1U);
}

TEST_F(offline_feed_test, does_not_repeat_a_large_message_for_each_receiver) {
  for (int i = 0; i < 1'000; ++i)
    subscribers["team"].insert(std::to_string(i));
  const std::string payload(75'000, 'x');
  body_bytes_max = 101'000;
  deliver("m", team).stored.body.payload = payload;
  pass(1'000);
  EXPECT_TRUE(taken.empty());
  EXPECT_EQ(tested->backlog().lag_ms, 1'000);
}

TEST_F(offline_feed_test, reads_a_list_in_pages_and_once_until_it_changes) {
  for (std::size_t i = 0; i <= receiver_lists::page_size; ++i)
    subscribers["g"].insert(std::to_string(i));
  channel_key g{channel_type::group, "g"};
  store(1, "beside", g);
  EXPECT_EQ(receivers_of(g).size(), receiver_lists::page_size + 1);
  receivers_of(g);
  EXPECT_EQ(list_reads, 2U);
  subscribers["g"] = {"new"};
  ++list_version;
  EXPECT_EQ(receivers_of(g), texts{"new"});
}

TEST_F(offline_feed_test, later_logins_and_logouts_do_not_change_a_report) {
  change_members({"ben", "cat"}, {});
  status = 500;
  phone("ben", true);
  deliver("first", team);
  add_unlogged("listed", 1);
  phone("ben", false);
  phone("cat", true);
  deliver("second", team);
  phone("cat", false);
  pass(200'000);
  phone("ben", true);
  status = 200;
  pass(6'000);
  EXPECT_EQ(named_in("first"), texts{"cat"});
  EXPECT_EQ(named_in("second"), texts{"ben"});
  EXPECT_EQ(named_in("listed"), texts{"no report"});
}

TEST_F(offline_feed_test, names_the_members_at_the_message_behind_a_backlog) {
  status = 500;
  for (int i = 0; i < 4; ++i)
    store(1, "backlog").stored.body.payload = large;
  pass(100);
  change_members({"ben", "cat"}, {});
  deliver("first", team);
  change_members({"dan"}, {"ben"});
  deliver("command", {team.type, "team____cmd"}, 2);
  change_members({"ben"}, {"cat", "dan"});
  deliver("third", team);
  change_members({"eve"}, {"ben"});
  hidden_to["ann@ben"] = 100;
  status = 200;
  pass(3'000);
  EXPECT_EQ(named_in("first"), (texts{"ben", "cat"}));
  EXPECT_EQ(named_in("command"), (texts{"cat", "dan"}));
  EXPECT_EQ(named_in("third"), texts{"ben"});
}

TEST_F(offline_feed_test, a_new_leader_knows_who_was_online_on_a_dead_node) {
  change_members({"ben", "cat"}, {});
  logs[1].led = false;
  inlet->on_update(2, {true, true, 0, {presence_row{"ben", phone_at(2)}}});
  deliver("before", team);
  inlet->on_link_down(2);
  deliver("after", team);
  pass(1'000);
  sessions.advance(session_ledger::grace_ms);
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(named_in("before"), texts{"cat"});
  EXPECT_EQ(named_in("after"), (texts{"ben", "cat"}));
}

TEST_F(offline_feed_test, after_a_crash_names_all_who_were_and_are_members) {
  change_members({"ben", "cat"}, {});
  phone("ben", true);
  status = 500;
  deliver("m", team);
  pass(100);
  change_members({"dan"}, {});
  start();
  phone("cat", true);
  status = 200;
  pass(2'000);
  EXPECT_EQ(named_in("m"), (texts{"ben", "cat"}));
  EXPECT_EQ(count(counter::webhook_offline_inexact), 1U);
}

TEST_F(offline_feed_test, forgets_the_oldest_changes_at_the_limits) {
  history_bytes_max = 2'000;
  start();
  auto old = deliver("old", team).index;
  for (int i = 0; i < 50; ++i)
    phone("ben", i % 2 == 0);
  auto recent = deliver("recent", team).index;
  phone("ben", true);
  EXPECT_FALSE(history.delivery_of(1, old));
  EXPECT_EQ(history.delivery_of(1, recent), 50U);
  pass(400'000);
  EXPECT_FALSE(history.delivery_of(1, recent));
}

TEST_F(offline_feed_test, does_not_use_the_history_of_a_replaced_replica) {
  auto index = deliver("m", team).index;
  inlet->on_replaced(1);
  EXPECT_FALSE(history.delivery_of(1, index));
  EXPECT_TRUE(history.delivery_of(1, deliver("later", team).index));
}

TEST_F(offline_feed_test, does_not_send_the_text_of_a_purged_message) {
  status = 500;
  auto seq = store(1, "retried").stored.seq;
  add_unlogged("listed", 1);
  pass(100);
  hidden_to = {{"ann@ben", seq}, {"t", 1}};
  store(1, "kept");
  status = 200;
  pass(3'000);
  EXPECT_EQ(delivered(), texts{"kept"});
  EXPECT_EQ(tested->backlog().lag_ms, 0);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 0U);
}

TEST_F(offline_feed_test, does_not_send_the_text_of_an_expired_message) {
  for (auto expire_on : {false, true}) {
    test::edit(services.config)->retention.expire_on = expire_on;
    taken.clear();
    status = 500;
    store(1, "short").stored.body.expire = 2;
    store(1, "long").stored.body.expire = 60;
    pass(2'000);
    status = 200;
    pass(6'000);
    EXPECT_EQ(named_in("long"), texts{"ben"});
    EXPECT_EQ(named_in("short"), texts{expire_on ? "no report" : "ben"});
  }
}

TEST_F(offline_feed_test, tries_for_five_minutes_and_counts_what_it_drops) {
  store(1, "bad");
  pass(299'000);
  store(1, "good");
  pass(1'000);
  EXPECT_EQ(delivered(), texts{"good"});
  EXPECT_EQ(tested->backlog().lag_ms, 300'000);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 0U);
  pass(3'000);
  start();
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
  EXPECT_EQ(delivered(), texts{"good"});
}

TEST_F(offline_feed_test, keeps_its_position_in_front_of_what_has_failed) {
  for (auto number : {"a", "bad", "c"})
    store(1, number);
  pass(3'000);
  status_of_bad = 200;
  start();
  EXPECT_EQ(delivered(), (texts{"a", "c", "bad", "c"}));
}

TEST_F(offline_feed_test, loses_nothing_when_the_lead_goes_and_comes_back) {
  status = 500;
  store(1, "a");
  pass(100);
  logs[1].led = false;
  status = 200;
  pass(3'000);
  EXPECT_EQ(delivered(), texts{});
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(delivered(), texts{"a"});
}

TEST_F(offline_feed_test, leaves_half_of_the_connections_to_others) {
  status = hang;
  for (int i = 0; i < 80; ++i)
    store(1, "m");
  pass(1'000);
  EXPECT_EQ(hanging.size(), services.config->webhook.pool_size / 2);
}

TEST_F(offline_feed_test, reads_no_further_than_its_window_but_past_bad_ones) {
  status_of_bad = hang;
  for (int i = 0; i < 4; ++i)
    store(1, "bad").stored.body.payload = large;
  pass(100);
  store(2, "later");
  pass(1'000);
  EXPECT_EQ(delivered(), texts{});
  hanging.at(0)({400});
  pass(100);
  EXPECT_EQ(delivered(), texts{"later"});
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
}

TEST_F(offline_feed_test, raises_no_alert_for_the_invented_uids_of_one_user) {
  for (int i = 0; i < 20; ++i)
    store(1, "m", {channel_type::person, "ann@bad" + std::to_string(i)});
  pass(62'000);
  EXPECT_GT(tested->backlog().lag_ms, 60'000);
  EXPECT_LT(tested->backlog().service_lag_ms(), 60'000);
  pass(300'000);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 20U);
  EXPECT_EQ(count(counter::webhook_service_losses), 0U);
}

TEST_F(offline_feed_test, alerts_of_an_outage_and_of_two_rejected_receivers) {
  status = 503;
  store(1, "m");
  pass(62'000);
  EXPECT_GT(tested->backlog().service_lag_ms(), 60'000);
  pass(300'000);
  EXPECT_EQ(count(counter::webhook_service_losses), 1U);
  status = 500;
  for (const auto* chat : {"ann@ben", "ann@cat"})
    store(1, "m", {channel_type::person, chat}).stored.body.flags
      = command::append_flags::once;
  pass(62'000);
  EXPECT_GT(tested->backlog().service_lag_ms(), 60'000);
}

TEST_F(offline_feed_test, retries_no_longer_after_a_clock_that_was_ahead) {
  store(1, "bad").stored.time += std::uint64_t{8} * 3'600'000;
  pass(302'000);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
}

TEST_F(offline_feed_test, tries_once_what_is_not_stored) {
  status = 500;
  add_unlogged("typing", 0);
  add_unlogged("listed", 1);
  store(1, "listed").stored.body.flags = command::append_flags::no_fan_out;
  pass(0);
  status = 200;
  pass(2'000);
  EXPECT_EQ(delivered(), texts{"listed"});
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
}

TEST_F(offline_feed_test, limits_the_memory_of_unlogged_reports) {
  for (int i = 0; i < 6; ++i)
    add_unlogged("typing", 0, large);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 2U);
}

TEST_F(offline_feed_test, retries_an_edited_message_but_not_a_deleted_one) {
  status = 500;
  auto& edited = store(1, "old");
  auto& deleted = store(1, "deleted");
  pass(100);
  edit(edited, "much longer than before");
  remove({&deleted});
  status = 200;
  pass(3'000);
  EXPECT_EQ(delivered(), texts{"much longer than before"});
  EXPECT_EQ(named_in("much longer than before"), texts{"ben"});
  EXPECT_EQ(taken.at(0)["channel_id"], "ben");
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(offline_feed_test, settles_when_each_report_has_had_a_response) {
  store(1, "a");
  add_unlogged("typing", 0);
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(delivered(), (texts{"typing", "a"}));
  status = hang;
  store(2, "b");
  EXPECT_EQ(settle(), "the events of msg.offline");
  hanging.at(0)({});
  EXPECT_EQ(settle(), "postponed");
}

} // namespace jindou::actors::webhooks
