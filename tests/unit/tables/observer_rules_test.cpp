#include "messages/options.hpp"
#include "messages/policy/rights.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/history/retry_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/support/known_facts.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the commands and the reads for the observers of a group.

namespace jindou::test {

namespace {

/// Ann owns a group with ben and one message. Then oli has become an observer.
struct observer_rules_test : testing::Test, erasure_world {
  using uid_list = std::vector<std::string>;
  using change_kind = chat_change::kind;

  observer_rules_test() {
    raise_level();
    run(command::channel_put{group, command::channel_flags::exists});
    chan_no = add_members({"ann", "ben"}).chan_no;
    run(command::role_put{group, {}, "ann", keyed::member_role::owner});
    run(command::group_rules_put{group, {127, 0}});
    send(group.id, 1);
    EXPECT_EQ(observe({"oli"}).changed, 1U);
  }

  command::applied add_members(uid_list uids, bool reset = false) {
    return run(command::members_add{group, {}, reset, std::move(uids)});
  }

  command::applied observe(uid_list uids) {
    return run(command::observers_add{group, std::move(uids)});
  }

  channel_view view() {
    return *storage::view_of(fetch_channel{group, nullptr}, node.replica());
  }

  member_facts facts(const std::string& uid) {
    return *storage::member_facts_of(node.replica(), group, uid);
  }

  bool reads(const std::string& uid, bool without_observed = false) {
    const fetch_access by{uid, {}, false, {}, without_observed};
    return may_read(
      group, uid,
      *storage::reader_facts_of(by, group.type, group.id, node.replica()));
  }

  /// Applies a command, and returns its notices.
  std::vector<chat_change> notices_of(const command::any& x) {
    std::vector<chat_change> res;
    node.replica().reported_changes = &res;
    EXPECT_EQ(run(x).error, errc::none);
    node.replica().reported_changes = nullptr;
    return res;
  }

  template <class Row>
  std::vector<Row> rows_of(const std::string& uid) {
    return *node.replica().rows().list(keyed::rows_with<Row>(group, uid));
  }

  channel_key group{channel_type::group, "ticket"};
  std::uint32_t chan_no = 0;
};

} // namespace

TEST(observer_level_test, needs_the_seventh_level) {
  erasure_world x;
  x.node.run(x.node.make.level(sixth_feature_level));
  const channel_key group{channel_type::group, "ticket"};
  x.run(command::channel_put{group, command::channel_flags::exists});
  EXPECT_NE(x.run(command::observers_add{group, {"oli"}}).error, errc::none);
  x.raise_level();
  EXPECT_EQ(x.run(command::observers_add{group, {"oli"}}).error, errc::none);
}

TEST_F(observer_rules_test, an_observer_reads_and_is_no_member) {
  EXPECT_TRUE(reads("oli"));
  EXPECT_FALSE(reads("oli", true));
  EXPECT_TRUE(reads("ben", true));
  EXPECT_FALSE(reads("eve"));
  EXPECT_EQ(view().subscribers, (uid_list{"ann", "ben"}));
  EXPECT_EQ(view().observers, uid_list{"oli"});
  EXPECT_EQ(facts("ben").member_count, 2U);
  const option_values options;
  const auto known = test::known_facts(facts("oli"), true);
  for (const auto& [name, what] : policy::named_rights)
    EXPECT_EQ(verdict_of(what, group, "oli", known, options), "observer")
      << name;
}

TEST_F(observer_rules_test, members_get_no_notice_and_no_news_of_an_observer) {
  using changes = std::vector<chat_change>;
  const auto before = node.replica().mark().applied;
  EXPECT_EQ(notices_of(command::observers_add{group, {"pia", "oli", "pia"}}),
            (changes{{change_kind::listing, group, "pia"}}));
  EXPECT_TRUE(*storage::is_new_observer(node.replica(), group, "pia", before));
  EXPECT_FALSE(*storage::is_new_observer(node.replica(), group, "oli", before));
  EXPECT_EQ(notices_of(command::observers_remove{group, {"pia", "ben"}}),
            (changes{{change_kind::removal, group, "pia"}}));
  EXPECT_EQ(notices_of(command::members_remove{group, {}, {"oli"}}),
            (changes{{change_kind::removal, group, "oli"}}));
  const auto news = *storage::channel_news_of(node.replica(), group, before);
  EXPECT_FALSE(news.any() || news.removal);
  EXPECT_TRUE(reads("ben"));
  EXPECT_FALSE(reads("oli") || reads("pia"));
  EXPECT_EQ(view().flags, command::channel_flags::exists);
}

TEST_F(observer_rules_test, a_member_who_becomes_an_observer_seems_removed) {
  const auto before = node.replica().mark().applied;
  EXPECT_EQ(notices_of(command::observers_add{group, {"ben"}}),
            (std::vector<chat_change>{{change_kind::settings, group, "ben"},
                                      {change_kind::members, group},
                                      {change_kind::removal, group, "ben"}}));
  EXPECT_TRUE(storage::channel_news_of(node.replica(), group, before)->members);
  EXPECT_EQ(facts("ann").member_count, 1U);
}

TEST_F(observer_rules_test, a_move_keeps_the_history_and_the_commands) {
  send(group.id, 2);
  add_members({"oli"});
  EXPECT_FALSE(facts("oli").observer);
  EXPECT_EQ(*storage::joined_after(node.replica(), group, "oli"), 1U);
  observe({"oli", "ben"});
  EXPECT_EQ(rows_of<keyed::observer_row>("ben").at(0).after_seq, 0U);
  send(group.id, 3);
  add_members({"ann"}, true);
  add_members({"ann", "oli", "ben"}, true);
  EXPECT_EQ(*storage::joined_after(node.replica(), group, "oli"), 1U);
  EXPECT_EQ(*storage::joined_after(node.replica(), group, "ben"), 0U);
  EXPECT_TRUE(rows_of<keyed::membership_row>("oli").empty());
}

TEST_F(observer_rules_test, a_returning_observer_begins_again) {
  run(command::observers_remove{group, {"oli"}});
  send(group.id, 2);
  observe({"oli"});
  EXPECT_EQ(rows_of<keyed::observer_row>("oli").at(0).after_seq, 2U);
  const auto periods = rows_of<keyed::membership_row>("oli");
  ASSERT_EQ(periods.size(), 2U);
  EXPECT_TRUE(periods[0].has_ended() && !periods[1].has_ended());
  send(group.id, 3);
  const auto retry = [this](message_seq seq) {
    return *storage::view_of(fetch_retries::message{group, seq, "oli"},
                             node.replica(), nullptr);
  };
  EXPECT_EQ(retry(2), retry_verdict::skip);
  EXPECT_EQ(retry(3), retry_verdict::as_sent);
}

TEST_F(observer_rules_test, a_reset_and_new_flags_keep_the_observers) {
  add_members({"cat"}, true);
  run(command::members_clear{group});
  run(command::channel_put{group, command::channel_flags::large});
  run(command::members_add{group, command::list::allow, false, {"oli"}});
  run(command::members_remove{group, command::list::allow, {"oli"}});
  EXPECT_TRUE(reads("oli"));
}

TEST_F(observer_rules_test, an_observer_has_no_receipt) {
  EXPECT_EQ(run(command::marks_put{{{chan_no, "oli", 1, 1}}}).changed, 0U);
  EXPECT_EQ(run(command::marks_put{{{chan_no, "ben", 1, 1}}}).changed, 1U);
  const auto own
    = *storage::mark_facts_of(node.replica(), {"oli", group}, 2, {});
  EXPECT_TRUE(own.readable);
  EXPECT_FALSE(own.stored);
  const auto all
    = *storage::view_of(fetch_receipts{group, 2, {}}, node.replica());
  EXPECT_EQ(all.receipts.size(), 2U);
}

TEST_F(observer_rules_test, a_promoted_observer_has_the_receipt_of_a_newcomer) {
  send(group.id, 2);
  add_members({"oli", "pia"});
  add_members({"ann", "ben", "oli", "pia"}, true);
  run(command::marks_put{{{chan_no, "oli", 2, 2}}});
  const auto all
    = *storage::view_of(fetch_receipts{group, 9, {}, true}, node.replica());
  EXPECT_EQ(all.receipts,
            (std::vector<receipt>{
              {"ann"}, {"ben"}, {"oli", 0, 0, 2}, {"pia", 0, 0, 2}}));
  const fetch_receipt_senders raised{group, {{{"oli", 2, 2}}}, {}, true};
  EXPECT_TRUE(storage::view_of(raised, node.replica())->empty());
}

TEST_F(observer_rules_test, the_time_as_an_observer_gives_no_seniority) {
  for (const auto* uid : {"pia", "oli"}) {
    ++node.make.head().log_time;
    add_members({uid});
  }
  run(command::members_remove{group, {}, {"ann", "ben"}});
  EXPECT_EQ(facts("pia").role, keyed::member_role::owner);
}

TEST(observer_level_test, notes_a_promotion_only_from_the_eighth_level_on) {
  erasure_world x;
  x.node.run(x.node.make.level(seventh_feature_level));
  const channel_key group{channel_type::group, "ticket"};
  x.run(command::channel_put{group, command::channel_flags::exists});
  x.run(command::observers_add{group, {"oli", "pia"}});
  x.run(command::members_add{group, {}, false, {"oli"}});
  x.raise_level();
  x.run(command::members_add{group, {}, false, {"pia"}});
  const auto rows = *x.node.replica().rows().list(
    keyed::rows_with<keyed::promotion_row>(group));
  ASSERT_EQ(rows.size(), 1U);
  EXPECT_EQ(rows[0].uid, "pia");
}

TEST_F(observer_rules_test, an_observer_keeps_and_inherits_no_role) {
  observe({"ann"});
  EXPECT_EQ(facts("ann").role, keyed::member_role::member);
  EXPECT_EQ(facts("ben").role, keyed::member_role::owner);
  run(command::members_remove{group, {}, {"ben"}});
  EXPECT_FALSE(*node.replica().rows().has<keyed::role_row>(group));
}

TEST_F(observer_rules_test, no_user_changes_the_observers) {
  run(command::group_settings{group, {}, {}, true});
  EXPECT_EQ(run(command::group_join{group, "oli"}).error, errc::denied);
  EXPECT_EQ(run(command::group_add{group, "ann", {"cat", "oli"}}).error,
            errc::vetoed);
  EXPECT_EQ(run(command::group_remove{group, "ann", {"oli"}}).error,
            errc::vetoed);
  EXPECT_EQ(run(command::group_remove{group, "oli", {"oli"}}).error,
            errc::not_subscribed);
  EXPECT_EQ(view().observers, uid_list{"oli"});
}

TEST_F(observer_rules_test, no_error_shows_an_observer_to_a_plain_member) {
  const auto errors_about = [this](const std::string& uid) {
    return std::vector{
      run(command::group_add{group, "ben", {uid}}).error,
      run(command::group_remove{group, "ben", {uid}}).error,
      run(command::group_silence{group, "ben", uid, true}).error,
      run(command::role_put{group, "ben", uid, {}}).error};
  };
  EXPECT_EQ(errors_about("oli"), errors_about("eve"));
}

TEST(observer_level_test, alerts_and_assignments_need_the_eighth_level) {
  erasure_world x;
  x.node.run(x.node.make.level(seventh_feature_level));
  const channel_key group{channel_type::group, "ticket"};
  x.run(command::channel_put{group, command::channel_flags::exists});
  EXPECT_NE(x.run(command::alerts_put{group, true}).error, errc::none);
  EXPECT_NE(x.run(command::members_assign{group, {"oli"}}).error, errc::none);
}

TEST_F(observer_rules_test, announces_once_for_each_change) {
  const auto announced = [this](const command::any& x) {
    EXPECT_EQ(run(x).error, errc::none);
    const auto rows = *node.replica().rows().list(
      keyed::rows_with<keyed::announcement_row>(node.replica().mark().applied));
    std::string res;
    for (const auto& one : rows)
      res += one.what.uid + '@' + std::to_string(one.what.earlier.last_seq);
    return res;
  };
  EXPECT_EQ(announced(command::alerts_put{group, true}), "oli@0");
  EXPECT_EQ(announced(command::alerts_put{group, true}), "");
  EXPECT_EQ(announced(command::observers_add{group, {"ben", "oli", "pia"}}),
            "pia@0");
  EXPECT_EQ(announced(command::alerts_put{group, false}), "");
  EXPECT_EQ(announced(command::alerts_put{group, true}), "ben@1oli@1pia@1");
  const command::members_assign assign{group, {"ann", "eve", "oli"}};
  EXPECT_EQ(announced(assign), "eve@0oli@0");
  EXPECT_EQ(announced(assign), "");
  EXPECT_TRUE(facts("oli").subscribed && facts("oli").alerts_observers());
}

TEST_F(observer_rules_test, only_a_group_has_observers_and_at_most_500) {
  uid_list many;
  while (many.size() < keyed::observer_row::observers_max)
    many.push_back(std::to_string(many.size()));
  EXPECT_EQ(observe(many).error, errc::too_large);
  many.back() = "oli";
  EXPECT_EQ(observe(many).changed, many.size() - 1);
  EXPECT_EQ(observe({"ben"}).error, errc::too_large);
  EXPECT_TRUE(facts("ben").subscribed);
  const channel_key other{channel_type::live, "show"};
  run(command::channel_put{other, command::channel_flags::exists});
  EXPECT_EQ(run(command::observers_add{other, {"oli"}}).error, errc::not_found);
}

} // namespace jindou::test
