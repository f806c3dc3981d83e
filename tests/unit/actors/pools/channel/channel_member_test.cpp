#include "actors/pools/barrier_port.hpp"
#include "actors/pools/channel/change_router.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/unit/actors/pools/channel/channel_fixture.hpp"

#include <gtest/gtest.h>

#include <set>

namespace jindou::actors {
namespace {

/// Tests of channel actors on a member of a cluster.
class channel_member_test : public test::channel_fixture {
protected:
  using texts = std::vector<std::string>;
  static constexpr auto members = command::list::subscriber;

  channel_member_test() {
    auto map = std::make_shared<slot_map>(*slots);
    map->barrier = [this](const barrier_ptr& x) { barriers.push_back(x); };
    add_barrier_port(sys, *map);
    shared->slots = map;
    shared->sessions = sessions;
    shared->relay = [this](const remote_push& x) { relayed.push_back(x); };
    shared->confirm_relayed = [this](const auto&, const auto& done) {
      confirmations.push_back(done);
    };
    router.open(channels, sessions, map, stats);
    group(g, {"a", "b"});
  }

  session_ptr log_in(const std::string& uid, connection_id id = 1) {
    auto res = std::make_shared<test::recording_session>(id, io);
    session_identity who;
    who.uid = uid;
    res->establish(who);
    sessions->add(res);
    return res;
  }

  static channel_news notification_of(const channel_key& to,
                                      const command::any& x,
                                      message_seq seq = 0) {
    byte_vector bytes;
    EXPECT_EQ(command::encode(x, bytes), errc::none);
    channel_news res;
    res.channel = to;
    res.entries = {{shared_bytes{std::move(bytes)}}};
    res.results = {{.chan_no = 1, .seq = seq}};
    res.changes = seq == 0;
    res.pushed = seq != 0;
    return res;
  }

  static command::append_message from_a(std::string_view text) {
    command::append_message res;
    res.from_uid = "a";
    res.payload = text;
    return res;
  }

  void notify(channel_news x) {
    if (x.changes)
      raise(x.channel);
    router.on_channel_change(std::move(x), [this](const channel_key& key) {
      ++lists_read;
      return std::make_shared<const channel_view>(script->channels[key]);
    });
  }

  void raise(const channel_key& x) {
    slots->cache_validity->raise(slot_of(hash_of_channel(x.type, x.id)));
  }

  /// Replaces the replica that stores `x`, as the applier does for a snapshot.
  void replace(const channel_key& x) {
    raise(x);
    router.on_replaced(slots->group_of_hash(hash_of_channel(x.type, x.id)));
  }

  void end_read_lease(const channel_key& x) {
    slots->cache_validity->publish(
      slots->group_of_hash(hash_of_channel(x.type, x.id)), 0, false);
  }

  void end_barriers(const result<void>& how = {}) {
    for (auto& x : std::exchange(barriers, {}))
      x->answer->answer(how);
    settle();
  }

  /// Delivers a noPersist message from another node that was sent after message
  /// `after`.
  std::shared_ptr<errc> push_after(message_seq after, std::string_view text) {
    auto content = std::make_shared<push_content>();
    content->items.push_back({{{}, from_a(text)}});
    auto res = std::make_shared<errc>(errc::unknown);
    router.on_push(std::make_shared<channel_delivery>(
      remote_push{g, content, nullptr, after}, 1,
      [res](auto&, errc e) { *res = e; }));
    settle();
    return res;
  }

  command::any proposed(std::size_t proposal, std::size_t place = 0) const {
    auto& x = *script->proposals.at(proposal);
    return *command::decode(byte_span{*x.block}
                              .first(x.ends.at(place))
                              .subspan(place == 0 ? 0 : x.ends[place - 1]));
  }

  std::shared_ptr<session_table> sessions = std::make_shared<session_table>();
  change_router router;
  std::vector<barrier_ptr> barriers;
  std::vector<remote_push> relayed;
  std::vector<reply_ptr<void>> confirmations;
  int lists_read = 0;
  channel_key ab{1, person_channel_id("a", "b")};
  channel_key commands{2, "g____cmd"};
};

// -- each node pushes the messages that it applies ----------------------------

TEST_F(channel_member_test, starts_no_actor_without_local_receivers) {
  notify(notification_of(g, from_a("1"), 1));
  log_in("c");
  notify(notification_of(ab, from_a("1"), 1));
  notify(notification_of(g, command::members_clear{g}));
  EXPECT_EQ(channels->size(), 0u);
}

TEST_F(channel_member_test, pushes_to_the_members_at_that_point_of_the_log) {
  log_in("b");
  end_read_lease(g);
  notify(notification_of(g, from_a("1"), 1));
  group(g, {"a"});
  notify(notification_of(g, command::members_remove{g, members, {"b"}}));
  notify(notification_of(g, from_a("2"), 2));
  settle();
  ASSERT_EQ(pushed_texts(), (texts{"1", "2"}));
  EXPECT_EQ(*pushes.at(0).receivers, (texts{"a", "b"}));
  EXPECT_EQ(*pushes.at(1).receivers, texts{"a"});
  EXPECT_TRUE(pushes[0].content->foreign);
  EXPECT_EQ(lists_read, 1);
  EXPECT_EQ(script->reads + barriers.size(), 0u);
}

TEST_F(channel_member_test, counts_a_push_whose_lists_cannot_be_read) {
  log_in("b");
  router.on_channel_change(notification_of(g, from_a("1"), 1),
                           [](const channel_key&) { return nullptr; });
  settle();
  EXPECT_TRUE(pushes.empty());
  EXPECT_EQ(stats->value(counter::deliveries_lost), 1U);
}

TEST_F(channel_member_test, reloads_changed_lists_of_the_base_channel) {
  log_in("b");
  notify(notification_of(commands, from_a("1"), 1));
  notify(notification_of(commands, from_a("2"), 2));
  group(g, {"c"});
  raise(g);
  notify(notification_of(commands, from_a("3"), 3));
  settle();
  EXPECT_EQ(*pushes.at(1).receivers, texts{"c"});
  EXPECT_EQ(pushes[1].content->channel_id, "g");
  EXPECT_EQ(lists_read, 2);
}

TEST_F(channel_member_test, pushes_to_the_members_of_a_snapshot) {
  log_in("b");
  notify(notification_of(g, from_a("1"), 1));
  group(g, {"c"});
  replace(g);
  notify(notification_of(g, from_a("2"), 9));
  notify(notification_of(g, from_a("3"), 10));
  settle();
  EXPECT_EQ(*pushes.at(0).receivers, (texts{"a", "b"}));
  EXPECT_EQ(*pushes.at(1).receivers, texts{"c"});
  EXPECT_EQ(lists_read, 2);
}

TEST_F(channel_member_test, checks_senders_with_the_lists_of_a_snapshot) {
  EXPECT_EQ(settled(send("a", g, {message("1")}))->items.at(0).verdict,
            errc::none);
  group(g, {"b"});
  replace(g);
  EXPECT_NE(settled(send("a", g, {message("2")}))->items.at(0).verdict,
            errc::none);
}

TEST_F(channel_member_test, reads_the_last_sequence_number_of_a_snapshot) {
  log_in("b");
  EXPECT_EQ(*push_after(0, "before"), errc::none);
  script->channels[g].last_seq = 7;
  replace(g);
  EXPECT_EQ(*push_after(7, "behind"), errc::none);
}

TEST_F(channel_member_test, scans_few_sessions_instead_of_many_members) {
  for (int i = 0; i < 3'000; ++i)
    script->channels[g].subscribers.push_back(std::to_string(i));
  log_in("b");
  log_in("stranger", 2);
  notify(notification_of(g, from_a("1"), 1));
  settle();
  ASSERT_EQ(pushed_uids(), texts{"b"});
  settled(send("a", g, {message("2")}));
  EXPECT_EQ(pushed_uids().size(), 3'003u) << "the sending node pushes to all";
  for (auto& x : pushes)
    EXPECT_EQ(x.lane == pushes[0].lane,
              std::ranges::count(*x.receivers, "b") == 1);
}

TEST_F(channel_member_test, keeps_stream_number_and_channel_id_as_sent) {
  log_in("b");
  auto one = message("1");
  one.stream_no = "s";
  script->opened = {"a", "b"};
  settled(send("a", commands, {one}));
  notify(notification_of(commands, proposed(0), 2));
  notify(notification_of(ab, from_a("2"), 1));
  settle();
  EXPECT_EQ(pushes.at(1).content->channel_id, "g____cmd");
  EXPECT_EQ(pushes.at(1).content->items[0].stream_no, "s");
  EXPECT_EQ(pushes.at(2).content->channel_id, "b");
}

TEST_F(channel_member_test, pushes_a_split_proposal_once_and_in_log_order) {
  script->hold = true;
  auto by = event_type::distribute;
  send("a", g, {message("1")}, false, by, log_in("a", 7));
  auto last = settled(send("b", g, {message("3")}, false, by, log_in("b", 8)));
  auto notify_own = [&](std::size_t place, message_seq seq) {
    auto x = notification_of(g, proposed(0, place), seq);
    x.request = script->proposals[0]->request;
    x.first = place;
    notify(x);
  };
  notify_own(0, 1);
  notify(notification_of(g, from_a("2"), 2));
  notify_own(1, 3);
  test::release(*script);
  settle();
  EXPECT_EQ(last->answers, 1);
  ASSERT_EQ(pushed_texts(), (texts{"1", "2", "3"}));
  EXPECT_EQ(pushes.front().content->items[0].origin, 7u);
  EXPECT_EQ(pushes.back().content->items[0].origin, 8u);
  EXPECT_EQ(lists_read, 0) << "the lists were cached";
}

TEST_F(channel_member_test, does_not_reapply_its_change_after_a_later_one) {
  settled(send("a", g, {message("1")}));
  script->hold = true;
  settled(order(g, command::members_add{g, members, false, {"c"}}));
  auto own = notification_of(g, proposed(1));
  own.request = script->proposals[1]->request;
  notify(own);
  notify(notification_of(g, command::members_remove{g, members, {"c"}}));
  script->hold = false;
  test::release(*script);
  EXPECT_EQ(settled(send("c", g, {message("2")}))->items.at(0).verdict,
            errc::not_subscribed);
}

TEST_F(channel_member_test, counts_messages_without_local_receivers) {
  settled(send("a", g, {message("1")}));
  notify(notification_of(g, from_a("2"), 2));
  settled(order(g, command::members_add{g, members, false, {"c"}}));
  EXPECT_EQ(std::get<command::conversations_open>(proposed(2)).read_to, 2u);
  EXPECT_EQ(pushed_texts(), texts{"1"});
}

// -- read lease ---------------------------------------------------------------

TEST_F(channel_member_test, waits_for_a_barrier_without_a_read_lease) {
  settled(send("a", g, {message("1")}));
  EXPECT_TRUE(barriers.empty());
  end_read_lease(g);
  // Empty the stored list. If the channel read its lists again, b would be
  // rejected.
  group(g, {});
  auto removed = send("a", g, {message("2")});
  auto other = settled(send("b", g, {message("3")}));
  auto later = settled(send("b", g, {message("4")}));
  EXPECT_EQ(removed->answers, 0);
  notify(notification_of(g, command::members_remove{g, members, {"a"}}));
  end_barriers();
  EXPECT_EQ(removed->items.at(0).verdict, errc::not_subscribed);
  EXPECT_EQ(other->items.at(0).verdict, errc::none);
  EXPECT_EQ(later->answers, 0) << "it arrived after the read began";
  end_barriers();
  EXPECT_EQ(later->answers, 1);
}

TEST_F(channel_member_test, waits_for_a_pending_change_notification) {
  settled(send("a", g, {message("1")}));
  raise(g);
  auto res = send("a", g, {message("2")});
  sched.try_run_once();
  notify(notification_of(g, command::members_remove{g, members, {"a"}}));
  EXPECT_EQ(settled(res)->items.at(0).verdict, errc::not_subscribed);
}

TEST_F(channel_member_test, rejects_waiting_sends_if_the_barrier_fails) {
  settled(send("a", ab, {message("1")}));
  end_read_lease({1, "b"});
  auto first = settled(send("a", ab, {message("2")}));
  auto second = settled(send("a", ab, {message("3")}));
  end_barriers(errc::unavailable);
  EXPECT_EQ(first->items.at(0).verdict, errc::unavailable);
  EXPECT_EQ(second->items.at(0).verdict, errc::unavailable);
}

TEST_F(channel_member_test, waits_for_system_accounts_only_if_needed) {
  std::set<std::string, std::less<>> accounts{"old"};
  shared->is_system = [&](auto uid) { return accounts.contains(uid); };
  end_read_lease({1, "____system"});
  EXPECT_EQ(settled(send("a", g, {message("1")}))->answers, 1);
  auto former = settled(send("old", g, {message("2")}));
  accounts.clear();
  end_barriers();
  EXPECT_EQ(former->items.at(0).verdict, errc::not_subscribed);
  auto fresh = settled(send("new", g, {message("3")}));
  accounts = {"new"};
  end_barriers();
  EXPECT_EQ(fresh->items.at(0).verdict, errc::none);
}

TEST_F(channel_member_test, user_read_needs_the_lease_for_its_record_too) {
  end_read_lease({1, "a"});
  auto answers = 0;
  caf::anon_send(
    shared->slots->groups[1].applier,
    std::make_shared<fetch_user>(fetch_user{
      "a", -1, make_reply<user_view>([&](const auto&) { ++answers; })}));
  settle();
  EXPECT_EQ(answers, 0);
  end_barriers();
  EXPECT_EQ(answers, 1);
}

// -- proposals ----------------------------------------------------------------

TEST_F(channel_member_test, does_not_create_an_existing_conversation) {
  script->opened = {"a"};
  EXPECT_EQ(settled(send("a", commands, {message("1")}))->answers, 1);
  ASSERT_EQ(script->proposals.size(), 2u);
  EXPECT_EQ(std::get<command::conversations_open>(proposed(0)).uids,
            texts{"b"});
}

TEST_F(channel_member_test, gives_all_commands_of_a_reset_the_same_id) {
  using command::members_add;
  settled(order(g, {members_add{g, members, true, {"c"}},
                    members_add{g, members, false, {"d"}}}));
  auto id = std::get<members_add>(proposed(0, 0)).reset_id;
  EXPECT_NE(id, 0u);
  EXPECT_EQ(std::get<members_add>(proposed(0, 1)).reset_id, id);
}

TEST_F(channel_member_test, times_out_later_than_the_raft_host) {
  script->hold = true;
  auto res = settled(send("a", g, {message("1")}));
  pass(5'500);
  EXPECT_EQ(res->answers, 0);
  pass(1'000);
  EXPECT_EQ(res->items.at(0).verdict, errc::unknown);
}

// -- pushes that are not in the log -------------------------------------------

TEST_F(channel_member_test, relays_and_reports_only_unstored_messages) {
  texts reported;
  shared->report_unlogged
    = [&](const auto&, const auto& parts) { reported = *parts.at(0); };
  settled(send("a", g, {message("1")}));
  EXPECT_TRUE(reported.empty());
  settled(send("a", g, {message("2"), message("live", true)}));
  ASSERT_EQ(relayed.size(), 1u);
  ASSERT_EQ(relayed[0].content->items.size(), 1u);
  EXPECT_EQ(relayed[0].content->items[0].stored.body.payload, "live");
  EXPECT_EQ(relayed[0].after, 2u);
  EXPECT_EQ(reported, (texts{"a", "b"}));
}

TEST_F(channel_member_test, remote_push_waits_for_the_previous_message) {
  log_in("b");
  auto res = push_after(1, "live");
  notify(notification_of(g, from_a("1"), 1));
  notify(notification_of(g, from_a("2"), 2));
  settle();
  EXPECT_EQ(pushed_texts(), (texts{"1", "live", "2"}));
  EXPECT_EQ(*res, errc::none);
}

TEST_F(channel_member_test, spreads_a_notice_by_the_receivers_who_are_online) {
  std::vector<std::string> members(200);
  for (std::size_t i = 0; i < members.size(); ++i)
    members[i] = "u" + std::to_string(i);
  group(g, members);
  for (std::size_t i = 0; i < 50; ++i)
    log_in(members[i], i + 1);
  const auto spread_of = [this](bool is_notice) {
    auto content = std::make_shared<push_content>();
    content->items.push_back({{{}, from_a("x")}});
    content->is_notice = is_notice;
    router.on_push(std::make_shared<channel_delivery>(
      remote_push{g, content, nullptr}, 1, [](auto&, errc) {}));
    settle();
    return pushes.empty() ? -1 : pushes.back().content->spread.count();
  };
  EXPECT_EQ(spread_of(true), 50);
  EXPECT_EQ(spread_of(false), 0);
  EXPECT_EQ(notice_spread(16).count(), 0);
  EXPECT_EQ(notice_spread(100'000).count(), 1'000);
}

TEST_F(channel_member_test, drops_a_remote_push_after_a_timeout) {
  log_in("b");
  auto res = push_after(9, "never");
  pass(6'000);
  EXPECT_EQ(*res, errc::unavailable);
  push_after(0, "next");
  EXPECT_EQ(pushed_texts(), texts{"next"});
}

TEST_F(channel_member_test, stored_message_does_not_overtake_a_relayed_one) {
  settled(send("a", g, {message("typing", true)}));
  EXPECT_EQ(settled(send("b", g, {message("other")}))->answers, 1);
  EXPECT_TRUE(confirmations.empty()) << "b has sent nothing before";
  auto res = settled(send("a", g, {message("text")}));
  EXPECT_EQ(script->proposals.size(), 1u);
  confirmations.clear();
  settle();
  EXPECT_EQ(res->answers, 1);
  EXPECT_EQ(settled(send("a", g, {message("more")}))->answers, 1);
}

TEST_F(channel_member_test, asks_for_confirmation_only_after_relaying) {
  script->hold = true;
  send("a", g, {message("1"), message("typing", true)});
  settled(send("a", g, {message("2")}));
  now += 2 * recent_senders::kept_ms;
  EXPECT_TRUE(confirmations.empty());
  test::release(*script);
  settle();
  EXPECT_EQ(relayed.size(), 1u);
  EXPECT_EQ(confirmations.size(), 1u);
  EXPECT_EQ(script->proposals.size(), 1u);
}

TEST_F(channel_member_test, a_silent_node_delays_a_sender_only_briefly) {
  send("a", g, {message("typing", true)});
  auto res = settled(send("a", g, {message("text")}));
  pass(order_wait_max.count() - 1);
  EXPECT_EQ(res->answers, 0);
  now += 1;
  sched.trigger_timeouts();
  EXPECT_EQ(settled(res)->items.at(0).verdict, errc::none);
}

TEST_F(channel_member_test, does_not_wait_for_an_old_relayed_message) {
  settled(send("a", g, {message("typing", true)}));
  now += recent_senders::kept_ms + 1;
  EXPECT_EQ(settled(send("a", g, {message("text")}))->answers, 1);
}

TEST_F(channel_member_test, keeps_stream_events_and_relayed_messages_in_order) {
  settled(send("a", g, {message("start", true)}));
  auto event = settled(send("a", g, {}));
  EXPECT_EQ(event->answers, 0);
  confirmations.clear();
  EXPECT_EQ(settled(event)->answers, 1);
  settled(send("a", g, {message("end", true)}));
  EXPECT_EQ(relayed.size(), 1u);
  EXPECT_TRUE(barriers.at(0)->in_force);
  end_barriers();
  EXPECT_EQ(relayed.size(), 2u);
}

TEST_F(channel_member_test, confirms_only_after_the_earlier_remote_pushes) {
  log_in("b");
  push_after(1, "live");
  auto seen = std::make_shared<int>(0);
  router.on_push(std::make_shared<channel_delivery>(
    remote_push{g, nullptr, nullptr, 0}, 1, [seen](auto&, errc) { ++*seen; }));
  settle();
  EXPECT_EQ(*seen, 0);
  notify(notification_of(g, from_a("1"), 1));
  settle();
  EXPECT_EQ(*seen, 1);
  EXPECT_EQ(pushed_texts(), (texts{"1", "live"}));
}

} // namespace
} // namespace jindou::actors
