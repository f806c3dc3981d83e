// Stops each call of docs/design/two-step-writes.md after each of its writes.

#include "actors/node_api/repair_pass.hpp"
#include "actors/node_api/writes.hpp"
#include "actors/sessions/presence/evictions.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "tests/support/call_runner.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"
#include "tests/unit/node/two_step_port.hpp"

#include <functional>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

class two_step_test : public actors::http::test::http_fixture {
protected:
  using list = command::list;
  using names = std::vector<std::string>;
  /// Makes a call, and returns true if it has succeeded.
  using attempt = std::function<bool()>;

  two_step_test() {
    options.port = &node;
    options.node.online = actors::online_users{
      std::make_shared<actors::session_table>(), nullptr};
    begin();
  }

  ~two_step_test() override {
    listener = nullptr;
  }

  /// The group has one message, and the members ann and ben. Ben is silenced,
  /// and has muted the chat.
  void begin(feature_level level = newest_feature_level) {
    node.reset(level);
    create_with(R"(["ann","ben"])");
    EXPECT_TRUE(of_team("/channel/blacklist_add", R"("uids":["ben"])")());
    EXPECT_TRUE(mute("ben", 1)());
    send_to(team);
    EXPECT_EQ(finish(), 0U) << "a complete call needs no repair";
  }

  /// It names both bans, because only level 4 can keep an omitted one.
  void create_with(const std::string& members) {
    EXPECT_TRUE(of_team("/channel",
                        R"("ban":0,"send_ban":0,"subscribers":)" + members)());
  }

  void send_to(const channel_key& to, std::uint32_t imported_seq = 0) {
    command::append_message x;
    x.channel_type = to.type;
    x.channel_id = to.id;
    x.message_id = 1;
    x.imported_seq = imported_seq;
    x.flags = imported_seq != 0 ? command::append_flags::imported : 0;
    EXPECT_EQ(node.apply(x).error, errc::none);
  }

  attempt http(const std::string& path, const std::string& fields) {
    return [=, this] { return post(path, '{' + fields + '}').status == 200; };
  }

  attempt of_team(const std::string& path, const std::string& fields) {
    return http(path, R"("channel_id":"team","channel_type":2,)" + fields);
  }

  attempt mute(const std::string& uid, int on) {
    return of_team("/conversation/settings",
                   R"("uid":")" + uid + R"(","mute":)" + std::to_string(on));
  }

  attempt order(const channel_key& channel, const command::any& x) {
    return [=, this] {
      auto call = loop.call();
      const channel_order one{channel, event_type::channel_update, {x}, {}};
      return static_cast<bool>(loop.run(actors::carry_out(call, one)));
    };
  }

  void interrupt(const attempt& call) {
    node.stop_after(1);
    EXPECT_FALSE(call());
    node.restart();
  }

  std::size_t run_pass(actors::repair_pass pass) {
    auto call = loop.call();
    while (!pass.ended() && loop.run(pass.step(call)))
      continue;
    return pass.repaired();
  }

  /// Runs three rounds of the leader, and returns the number of repairs.
  std::size_t finish() {
    std::size_t res = 0;
    for (int i = 0; i < 3; ++i)
      res += run_pass({1, node.replica().mark().applied});
    return res;
  }

  template <class Row>
  std::vector<Row> all() {
    return *node.replica().rows().list(keyed::rows_with<Row>());
  }

  /// Returns the conversations that their users may read, with their positions.
  std::string listed() {
    std::string res;
    for (const auto& x : all<storage::conversation_row>()) {
      const auto facts
        = *storage::member_facts_of(node.replica(), x.channel, x.uid);
      if (may_read(
            x.channel, x.uid,
            {.subscribed = facts.subscribed, .observer = facts.observer}))
        res += x.uid + std::to_string(x.read_to) + (x.deleted_at ? "- " : " ");
    }
    return res;
  }

  std::string muting() {
    std::string res;
    for (const auto& x : all<keyed::muted_row>())
      res += x.uid + ' ';
    return res;
  }

  /// Expects no effect without the first write, and else the whole effect.
  void expect_finished(const attempt& call, const std::string& outcome) {
    SCOPED_TRACE(outcome);
    auto complete = false;
    int writes = 0;
    for (; !complete && writes < 10; ++writes) {
      begin();
      node.stop_after(writes);
      complete = call();
      node.restart();
      finish();
      EXPECT_EQ(listed() + "| " + muting(),
                writes == 0 ? "ann0 | ben " : outcome)
        << "after " << writes << " writes";
      EXPECT_TRUE(all<keyed::pending_change_row>().empty());
    }
    EXPECT_TRUE(complete);
  }

  const channel_key team{channel_type::group, "team"};
  const attempt add_cat
    = of_team("/channel/subscriber_add", R"("subscribers":["cat"])");
  const attempt remove_cat
    = of_team("/channel/subscriber_remove", R"("subscribers":["cat"])");
  const attempt deny_cat
    = of_team("/channel/blacklist_add", R"("uids":["cat"])");
  two_step_port node;
  test::call_runner loop{node};
};

} // namespace

TEST_F(two_step_test, finishes_changes_of_the_subscribers) {
  const std::string two = R"("subscribers":["cat","dan"])";
  for (const auto* path : {"/channel", "/channel/subscriber_add"}) {
    expect_finished(of_team(path, two), "ann0 cat1 dan1 | ben ");
    expect_finished(of_team(path, R"("reset":1,)" + two), "cat1 dan1 | ben ");
  }
  expect_finished(
    of_team("/channel/subscriber_remove", R"("subscribers":["ann"])"),
    "| ben ");
}

TEST_F(two_step_test, finishes_changes_of_the_observers) {
  const std::string two = R"("observers":["ann","cat"])";
  expect_finished(of_team("/channel/observer_add", two), "ann0 cat1 | ben ");
  EXPECT_TRUE(of_team("/channel/subscriber_add", R"("subscribers":["ann"])")());
  interrupt(of_team("/channel/observer_remove", two));
  finish();
  EXPECT_EQ(listed(), "ann0 ");
  EXPECT_EQ(all<storage::conversation_row>().size(), 1U);
}

TEST_F(two_step_test, finishes_changes_of_the_notes) {
  const auto notes = notes_channel_of(team);
  const auto having_notes = [&] {
    std::string res;
    for (const auto& x : all<storage::conversation_row>())
      if (x.channel == notes)
        res += x.uid + std::to_string(x.read_to) + ' ';
    return res;
  };
  const auto after = [&](const attempt& call) {
    interrupt(call);
    finish();
    return having_notes();
  };
  const std::string staff = R"("uids":["ann","cat","dan"])";
  EXPECT_EQ(after(of_team("/channel/notes_set", staff)), "ann0 ");
  send_to(notes);
  EXPECT_EQ(after(add_cat), "ann0 cat1 ");
  const std::string dan = R"("observers":["dan"])";
  EXPECT_EQ(after(of_team("/channel/observer_add", dan)), "ann0 cat1 dan1 ");
  EXPECT_EQ(after(of_team("/channel/observer_remove", dan)), "ann0 cat1 ");
  EXPECT_EQ(after(remove_cat), "ann0 ");
  EXPECT_EQ(after(of_team("/channel/notes_set", R"("uids":["cat"])")), "");
  EXPECT_TRUE(add_cat());
  EXPECT_EQ(having_notes(), "cat1 ");
}

TEST_F(two_step_test, finishes_changes_of_the_deny_list) {
  const std::string ann = R"("uids":["ann"])";
  const std::string ben = R"("uids":["ben"])";
  expect_finished(of_team("/channel/blacklist_add", ann), "| ben ");
  expect_finished(of_team("/channel/blacklist_set", ann), "ben0 | ben ");
  for (const auto* path :
       {"/channel/blacklist_remove", "/channel/blacklist_remove_all"})
    expect_finished(of_team(path, ben), "ann0 ben0 | ben ");
}

TEST_F(two_step_test, finishes_a_change_of_a_users_allow_list) {
  expect_finished(http("/channel/whitelist_add",
                       R"("channel_id":"ann","channel_type":1,"uids":["cat"])"),
                  "ann0 cat0 | ben ");
}

TEST_F(two_step_test, finishes_changes_of_a_user_group) {
  expect_finished(
    http("/channel/create",
         R"("login_uid":"cat","request_id":"r","subscribers":["dan"])"),
    "ann0 cat0 dan0 | ben ");
  const auto group = new_user_group("cat", "r");
  interrupt(order(group, command::group_add{group, "cat", {"eve"}, 9}));
  interrupt(order(group, command::group_remove{group, "cat", {"dan"}}));
  finish();
  EXPECT_EQ(listed(), "ann0 cat0 eve0 ");
}

TEST_F(two_step_test, finishes_the_start_and_the_end_of_a_mute_setting) {
  expect_finished(mute("ann", 1), "ann0 | ann ben ");
  expect_finished(mute("ben", 0), "ann0 | ");
}

TEST_F(two_step_test, lists_a_visitors_chat_that_the_first_message_missed) {
  send_to({channel_type::customer_service, "guest|shop"});
  node.restart();
  finish();
  EXPECT_EQ(listed(), "ann0 guest0 ");
}

TEST_F(two_step_test, creates_no_conversation_that_the_call_would_not) {
  EXPECT_TRUE(
    http("/tmpchannel/subscriber_set", R"("channel_id":"t","uids":["cat"])")());
  EXPECT_TRUE(http("/channel", R"("channel_id":"l","channel_type":9,)"
                               R"("subscribers":["cat"])")());
  EXPECT_TRUE(http("/channel/whitelist_set",
                   R"("channel_id":"ann","channel_type":1,"uids":["cat"])")());
  EXPECT_EQ(finish(), 0U);
}

TEST_F(two_step_test, undoes_no_later_call) {
  const auto forget
    = http("/import/conversations_remove",
           R"("conversations":[{"uid":"cat","channel_id":"team",)"
           R"("channel_type":2}])");
  for (const auto& later : {remove_cat, deny_cat, forget}) {
    begin();
    interrupt(add_cat);
    EXPECT_TRUE(later());
    EXPECT_EQ(finish(), 0U);
    EXPECT_EQ(listed(), "ann0 ");
  }
  interrupt(of_team("/channel/blacklist_add", R"("uids":["ann"])"));
  EXPECT_TRUE(of_team("/channel/blacklist_remove", R"("uids":["ann"])")());
  interrupt(mute("ann", 1));
  EXPECT_TRUE(mute("ann", 0)());
  EXPECT_TRUE(of_team("/conversations/delete", R"("uid":"ann")")());
  EXPECT_EQ(finish(), 0U);
  EXPECT_EQ(listed() + muting(), "ann0- ben ");
}

TEST_F(two_step_test, keeps_a_conversation_that_a_silenced_member_made_later) {
  EXPECT_TRUE(add_cat() && deny_cat());
  EXPECT_TRUE(of_team("/conversations/clearUnread", R"("uid":"cat")")());
  EXPECT_EQ(finish(), 0U);
}

TEST_F(two_step_test, a_repair_deleted_the_chat_of_an_observer_who_was_back) {
  for (const auto* path : {"/channel/observer_add", "/channel/observer_remove",
                           "/channel/observer_add"})
    EXPECT_TRUE(of_team(path, R"("observers":["ben"])")());
  EXPECT_EQ(finish(), 0U);
  EXPECT_EQ(listed(), "ann0 ben1 ");
}

TEST_F(two_step_test, takes_back_a_repair_that_a_later_call_has_overtaken) {
  interrupt(add_cat);
  node.before_proposal = [this] {
    node.apply(command::members_add{team, list::deny, false, {"cat"}});
  };
  EXPECT_GE(finish(), 2U);
  interrupt(mute("ann", 1));
  node.before_proposal
    = [this] { node.apply(command::settings_put{"ann", team, false}); };
  EXPECT_GE(finish(), 2U);
  EXPECT_EQ(listed() + muting(), "ann0 ben ");
}

TEST_F(two_step_test, a_repair_deleted_the_chat_of_a_silenced_member) {
  const auto group = new_user_group("cat", "r");
  const auto silence
    = order(group, command::group_silence{group, "cat", "eve", true});
  const auto deny
    = order(group, command::members_add{group, list::deny, false, {"eve"}});
  for (const auto rounds_before : {0, 1}) {
    begin();
    EXPECT_TRUE(
      http("/channel/create", R"("login_uid":"cat","request_id":"r")")());
    interrupt(order(group, command::group_add{group, "cat", {"eve"}, 9}));
    if (rounds_before == 1)
      run_pass({1, node.replica().mark().applied});
    EXPECT_TRUE(silence());
    finish();
    EXPECT_EQ(listed(), "ann0 cat0 eve0 ") << rounds_before;
    EXPECT_TRUE(deny());
    finish();
    EXPECT_EQ(listed(), "ann0 cat0 ") << "the deny list still removes the chat";
  }
}

TEST_F(two_step_test, a_silence_leaves_no_row_at_level_4_or_after_its_end) {
  const auto group = new_user_group("cat", "r");
  for (const auto level : {fourth_feature_level, fifth_feature_level}) {
    begin(level);
    EXPECT_TRUE(http("/channel/create", R"("login_uid":"cat","request_id":"r",)"
                                        R"("subscribers":["eve"])")());
    node.apply(command::group_silence{group, "cat", "eve", true});
    EXPECT_EQ(all<keyed::silenced_member_row>().size(), level - 4);
    node.apply(command::group_silence{group, "cat", "eve", false});
    EXPECT_TRUE(all<keyed::silenced_member_row>().empty());
  }
}

TEST_F(two_step_test, a_late_step_of_a_removal_unlisted_a_new_member) {
  EXPECT_TRUE(add_cat());
  interrupt(remove_cat);
  EXPECT_TRUE(add_cat());
  finish();
  node.apply(command::conversations_drop{team, {"cat"}});
  finish();
  EXPECT_EQ(listed(), "ann0 cat1 ");
}

TEST_F(two_step_test, the_second_step_had_no_deadline) {
  EXPECT_TRUE(add_cat());
  EXPECT_NE(node.last_deadline, no_write_deadline);
}

TEST_F(two_step_test, continues_after_a_crash_during_the_repair) {
  for (int writes = 0; writes < 3; ++writes) {
    begin();
    interrupt(add_cat);
    node.stop_after(writes);
    finish();
    node.restart();
    finish();
    EXPECT_EQ(listed(), "ann0 cat1 ");
    EXPECT_TRUE(all<keyed::pending_change_row>().empty());
  }
}

TEST_F(two_step_test, keeps_the_rows_for_a_group_without_a_leader) {
  for (int part = 0; part < 4; ++part) {
    names some;
    for (int i = 0; i < 150; ++i)
      some.push_back("u" + std::to_string(part * 150 + i));
    node.apply(command::members_add{team, list::subscriber, false, some});
  }
  actors::repair_pass early{1, node.replica().mark().applied};
  early.limit_many_rows(node.replica().mark().applied - 4);
  EXPECT_EQ(run_pass(early), 0U) << "a large call may still be running";
  node.down = data_owner::user("u160");
  const auto first = finish();
  EXPECT_GT(first, 590U);
  EXPECT_LT(first, 600U);
  node.down.reset();
  EXPECT_EQ(finish(), 600 - first);
  EXPECT_TRUE(all<keyed::pending_change_row>().empty());
}

TEST_F(two_step_test, repairs_what_an_earlier_release_has_left) {
  begin(third_feature_level);
  interrupt(add_cat);
  interrupt(mute("ann", 1));
  interrupt(mute("ben", 0));
  const channel_key imported{channel_type::group, "old"};
  node.apply(command::members_add{imported, list::subscriber, false, {"dan"}});
  send_to(imported, 1);
  node.apply(command::members_add{
    {channel_type::temp, "t"}, list::subscriber, true, {"eve"}});
  EXPECT_TRUE(all<keyed::pending_change_row>().empty());
  node.raise_level(fourth_feature_level);
  EXPECT_EQ(finish(), 0U);
  EXPECT_EQ(all<keyed::pending_change_row>().size(), 1U);
  EXPECT_EQ(run_pass(actors::repair_pass::sweep(1)), 3U);
  finish();
  EXPECT_EQ(listed() + "| " + muting(), "ann0 cat1 | ann ");
  EXPECT_TRUE(all<keyed::pending_change_row>().empty());
}

TEST_F(two_step_test, the_sweep_brought_back_a_removed_conversation) {
  const command::conversation_drop removal{"cat", team};
  for (const feature_level removed_at : {2, 3, 4}) {
    node.reset(std::min(removed_at, third_feature_level));
    create_with(R"(["ann","cat"])");
    send_to(team);
    for (feature_level level = removed_at; level <= 4; ++level) {
      node.raise_level(level);
      node.apply(removal);
    }
    EXPECT_EQ(run_pass(actors::repair_pass::sweep(1)), 0U) << removed_at;
    EXPECT_EQ(listed(), "ann0 ");
  }
}

TEST_F(two_step_test, sweeps_more_rows_than_fit_into_a_page) {
  begin(third_feature_level);
  for (int i = 0; i < 300; ++i) {
    const auto uid = "u" + std::to_string(i);
    node.apply(command::members_add{team, list::subscriber, false, {uid}});
    node.apply(command::settings_put{uid, team, true});
  }
  node.raise_level(fourth_feature_level);
  EXPECT_EQ(run_pass(actors::repair_pass::sweep(1)), 600U);
}

TEST_F(two_step_test, takes_the_notes_from_staff_who_were_denied_at_level_8) {
  begin(eighth_feature_level);
  // The second ticket is beyond the first page.
  for (int i = 0; i < 300; ++i)
    node.apply(command::channel_put{{2, "g" + std::to_string(i)}, 1});
  const channel_key last{channel_type::group, "last"};
  node.apply(command::members_add{last, list::subscriber, false, {"cat"}});
  node.apply(command::members_add{last, list::deny, false, {"cat"}});
  node.apply(command::staff_put{last, {"cat"}});
  node.apply(command::group_silence{team, {}, "ann", true});
  EXPECT_TRUE(of_team("/channel/notes_set", R"("uids":["ann","ben"])")());
  finish();
  const auto readers = [this] {
    names res;
    for (const auto& x : all<storage::conversation_row>())
      if (!ticket_of_notes(x.channel).empty())
        res.push_back(x.uid);
    return res;
  };
  EXPECT_EQ(readers(), (names{"ann", "ben", "cat"}));
  node.raise_level(ninth_feature_level);
  EXPECT_EQ(run_pass(actors::repair_pass::sweep(1)), 2U);
  finish();
  EXPECT_EQ(readers(), names{"ann"});
  EXPECT_TRUE(all<keyed::pending_change_row>().empty());
}

TEST_F(two_step_test, an_interrupted_ban_overwrote_another_flag) {
  namespace bits = command::channel_flags;
  const channel_key user{channel_type::person, "ann"};
  actors::evictions evicted{std::make_shared<actors::session_table>(),
                            node.slots().cache_validity, options.counters};
  node.apply(command::channel_put{user, bits::send_ban});
  for (const auto on : {true, false}) {
    node.stop_after(1);
    auto call = loop.call();
    // The caller has read the flags before the other change.
    EXPECT_TRUE(loop.run(actors::change_flag(call, user, bits::ban, on)));
    EXPECT_EQ(storage::member_facts_of(node.replica(), user, "")->flags,
              bits::exists | bits::send_ban | (on ? bits::ban : 0));
    evicted.on_applied(command::flag_put{user, bits::ban, on});
    EXPECT_EQ(evicted.count_of("ann"), 1U) << "only the ban closes sessions";
  }
}

TEST_F(two_step_test, purges_the_messages_after_the_commands) {
  const channel_key commands{team.type, command_channel_id(team.id)};
  const auto hidden = [this](const channel_key& x) {
    return (*node.replica().channels().find(x.type, x.id))->row.hidden_to;
  };
  send_to(commands);
  interrupt(of_team("/channel/purge", R"("x":0)"));
  EXPECT_EQ(hidden(commands), 1U);
  EXPECT_EQ(hidden(team), 0U);
}

TEST_F(two_step_test, shows_a_policy_only_when_all_groups_have_it) {
  node.written.clear();
  EXPECT_TRUE(http("/retention/set",
                   R"("all_channels":1,"channel_type":2,"max_count":5)")());
  ASSERT_EQ(node.written.size(), limits::data_groups);
  EXPECT_EQ(node.written.back(),
            node.slots().group_of_owner(data_owner::channel(2, "")));
}

TEST_F(two_step_test, the_next_mark_completes_an_interrupted_one) {
  const auto mark = of_team("/message/readed", R"("uid":"ann","read_seq":1)");
  interrupt(mark);
  EXPECT_TRUE(mark());
  EXPECT_EQ(listed(), "ann1 ");
  EXPECT_EQ(all<keyed::receipt_row>().size(), 1U);
}

TEST_F(two_step_test, a_logout_needs_only_one_write) {
  for (const std::uint8_t flag : std::vector<std::uint8_t>{0, 1})
    node.apply(command::device_put{"ann", flag, device_level::slave, "token"});
  const auto quit
    = http("/user/device_quit", R"("uid":"ann","device_flag":-1)");
  node.stop_after(1);
  EXPECT_TRUE(quit());
  for (const auto& x : all<storage::device_row>())
    EXPECT_EQ(x.token, "");
}

} // namespace jindou::test
