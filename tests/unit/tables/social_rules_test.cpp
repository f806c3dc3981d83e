#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/found_places.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the commands for profiles, user groups and conversation settings.

namespace jindou::test {

namespace {

using keyed::member_role;
using uid_list = std::vector<std::string>;

constexpr auto subscribers = command::list::subscriber;

/// The owner is ann. The administrator is ben, and cat is a plain member.
struct social_rules_test : testing::Test, erasure_world {
  social_rules_test() {
    raise_level();
    EXPECT_EQ(create("r", {"ann", "ben", "cat"}), errc::none);
    EXPECT_EQ(set_role("ann", "ben", member_role::administrator), errc::none);
  }

  errc create(const char* request_id, uid_list uids) {
    return run(command::group_create{new_user_group("ann", request_id), "ann",
                                     "ann", std::move(uids), 2})
      .error;
  }

  errc set_role(const char* by, const std::string& uid, member_role role) {
    return run(command::role_put{group, by, uid, role}).error;
  }

  errc add(const char* by, uid_list uids) {
    ++node.make.head().log_time;
    return run(command::group_add{group, by, std::move(uids), 5}).error;
  }

  errc take_out(const char* by, uid_list uids) {
    return run(command::group_remove{group, by, std::move(uids)}).error;
  }

  errc rename(const char* by, const channel_key& channel) {
    return run(command::profile_put{channel, by, {by}}).error;
  }

  template <class Row>
  std::vector<Row> all() {
    return *node.replica().rows().list(keyed::rows_with<Row>());
  }

  /// Returns the members, each with its role, such as "ann1 ben2 cat0 ".
  std::string members() {
    std::string res;
    for (const auto* uid : {"abe", "ann", "ben", "cat", "dan", "eve"}) {
      const auto x = *storage::member_facts_of(node.replica(), group, uid);
      if (x.subscribed)
        res += uid + std::to_string(static_cast<int>(x.role)) + " ";
      else
        EXPECT_EQ(x.role, member_role::member) << uid;
    }
    return res;
  }

  uid_list events(std::size_t per_page) {
    uid_list res;
    channel_event_page page{{}, 0, 1};
    while (page.passed < page.latest) {
      page = *storage::view_of(
        fetch_channel_events{1, page.passed, per_page, {}}, node.replica());
      for (const auto& x : page.events) {
        res.push_back(x.head.operator_uid + " " + x.head.kind);
        for (const auto& uid : x.uids)
          res.back() += " " + uid;
      }
    }
    return res;
  }

  const channel_key group = new_user_group("ann", "r");
};

} // namespace

TEST(new_user_group_test, keeps_its_golden_id) {
  EXPECT_EQ(new_user_group("ann", "7c9e6679").id,
            "g4c9bc56df2b4a2bfbd04cd2f400");
  EXPECT_NE(new_user_group("an", "nr"), new_user_group("ann", "r"));
}

TEST_F(social_rules_test, changes_nothing_for_a_repeated_creation) {
  ASSERT_EQ(take_out("ann", {"ann", "cat"}), errc::none);
  EXPECT_EQ(create("r", {"ann", "ben", "cat"}), errc::request_reused);
  EXPECT_EQ(members(), "ben1 ");
}

TEST_F(social_rules_test, takes_over_no_other_channel) {
  run(command::members_add{
    new_user_group("ann", "2"), subscribers, false, {"x"}});
  EXPECT_EQ(create("2", {"ann"}), errc::not_allowed);
  EXPECT_EQ(create("3", {"ben"}), errc::invalid_argument);
  EXPECT_EQ(run(command::group_create{{2, "g"}, "", "ann", {"ann"}}).error,
            errc::invalid_argument);
}

TEST_F(social_rules_test, counts_only_groups_that_are_in_use) {
  EXPECT_EQ(create("2", {"ann"}), errc::none);
  take_out("ann", {"ann"});
  EXPECT_EQ(create("3", {"ann"}), errc::too_large);
  run(command::channel_disband{group});
  EXPECT_EQ(create("3", {"ann"}), errc::none);
  EXPECT_EQ(create("4", {"ann"}), errc::too_large);
  run(command::group_remove{new_user_group("ann", "2"), "ann", {"ann"}});
  EXPECT_EQ(create("4", {"ann"}), errc::none);
}

TEST_F(social_rules_test, rejects_every_change_of_those_without_a_role) {
  add("ann", {"dan"});
  set_role("ann", "dan", member_role::administrator);
  take_out("dan", {"dan"});
  for (const auto* by : {"cat", "dan", "eve"}) {
    const auto why = by[0] == 'c' ? errc::not_allowed : errc::not_subscribed;
    EXPECT_EQ(add(by, {"abe", by}), why) << by;
    EXPECT_EQ(take_out(by, {"ben", by}), why) << by;
    EXPECT_EQ(set_role(by, by, member_role::owner), why) << by;
    EXPECT_EQ(rename(by, group), why) << by;
    EXPECT_EQ(rename(by, {1, "ann"}), errc::not_allowed) << by;
  }
  EXPECT_EQ(add("ann", {"dan"}), errc::none);
  EXPECT_EQ(members(), "ann1 ben2 cat0 dan0 ");
  EXPECT_TRUE(all<keyed::profile_row>().empty());
}

TEST_F(social_rules_test, lets_an_administrator_manage_only_plain_members) {
  EXPECT_EQ(take_out("ben", {"cat", "ann"}), errc::not_allowed);
  EXPECT_EQ(take_out("ann", {"ben"}), errc::not_allowed);
  EXPECT_EQ(set_role("ben", "cat", member_role::administrator),
            errc::not_allowed);
  EXPECT_EQ(members(), "ann1 ben2 cat0 ");
  EXPECT_EQ(rename("ben", group), errc::none);
  EXPECT_EQ(add("ben", {"dan"}), errc::none);
  EXPECT_EQ(take_out("ben", {"cat", "eve"}), errc::none);
  EXPECT_EQ(members(), "ann1 ben2 dan0 ");
}

TEST_F(social_rules_test, lets_no_user_change_a_channel_of_the_back_end) {
  const channel_key team{2, "team"};
  run(command::members_add{team, subscribers, false, {"ann", "ben"}});
  EXPECT_EQ(run(command::group_add{team, "ann", {"x"}}).error,
            errc::unsupported);
  EXPECT_EQ(run(command::group_remove{team, "ann", {"ann"}}).error,
            errc::unsupported);
  EXPECT_EQ(
    run(command::role_put{team, "ann", "ann", member_role::owner}).error,
    errc::unsupported);
  EXPECT_EQ(rename("ann", team), errc::unsupported);
  EXPECT_EQ(all<keyed::role_row>().size(), 2U);
}

TEST_F(social_rules_test, limits_members_and_administrators) {
  EXPECT_EQ(add("ann", {"abe", "dan", "eve"}), errc::too_large);
  EXPECT_EQ(add("ann", {"cat", "dan", "dan", "eve"}), errc::none);
  EXPECT_EQ(add("ann", {"dan"}), errc::none) << "a retry at the limit";
  for (int i = 2; i <= 101; ++i) {
    const auto uid = std::to_string(i);
    run(command::members_add{group, subscribers, false, {uid}});
    ASSERT_EQ(set_role("ann", uid, member_role::administrator),
              i <= 100 ? errc::none : errc::too_large);
  }
}

TEST_F(social_rules_test, always_has_one_owner) {
  EXPECT_EQ(set_role("ann", "ann", member_role::member),
            errc::invalid_argument);
  EXPECT_EQ(set_role("ann", "eve", member_role::owner), errc::not_found);
  for (int attempt = 0; attempt < 2; ++attempt)
    EXPECT_EQ(set_role("ann", "cat", member_role::owner), errc::none);
  EXPECT_EQ(set_role("ann", "ann", member_role::owner), errc::not_allowed);
  EXPECT_EQ(members(), "ann0 ben2 cat1 ");
}

TEST_F(social_rules_test, lets_the_oldest_member_succeed_the_owner) {
  add("ann", {"dan"});
  add("ann", {"abe"});
  run(command::members_remove{group, subscribers, {"ann", "ben"}});
  EXPECT_EQ(members(), "abe0 cat1 dan0 ");
  node.state_checkpoint();
  run(command::members_add{group, subscribers, true, {"abe", "cat", "dan"}});
  take_out("cat", {"cat"});
  EXPECT_EQ(members(), "abe0 dan1 ");
}

TEST_F(social_rules_test, follows_the_changes_of_the_manager_api) {
  run(command::members_add{group, subscribers, true, {"abe", "ann", "cat"}});
  run(command::members_add{group, subscribers, false, {"ben"}});
  EXPECT_EQ(members(), "abe0 ann1 ben0 cat0 ");
  run(command::channel_put{group, command::channel_flags::ban});
  EXPECT_EQ(add("ann", {"dan"}), errc::banned);
  EXPECT_EQ(set_role("ann", "cat", member_role::owner), errc::banned);
  EXPECT_EQ(take_out("cat", {"cat"}), errc::none);
  run(command::members_clear{group, subscribers});
  EXPECT_EQ(members(), "");
  run(command::members_add{group, subscribers, false, {"dan"}});
  EXPECT_EQ(members(), "dan1 ");
  run(command::channel_disband{group});
  EXPECT_EQ(set_role("", "dan", member_role::owner), errc::disbanded);
  EXPECT_EQ(members(), "dan0 ");
}

TEST_F(social_rules_test, keeps_one_event_for_each_change_for_three_days) {
  add("ben", {"cat", "dan"});
  add("ben", {"dan"});
  add("cat", {"eve"});
  take_out("ann", {"ann"});
  const uid_list expected{"ann created ann ben cat", "ann role_changed ben",
                          "ben members_added dan", "ann members_removed ann",
                          " role_changed ben"};
  EXPECT_EQ(events(99), expected);
  node.state_checkpoint();
  EXPECT_EQ(events(1), expected);
  node.make.head().log_time += keyed::channel_event_row::kept_ms;
  for (const auto* uid : {"abe", "cat", "dan"})
    rename(uid, {1, uid});
  EXPECT_EQ(events(2), (uid_list{"abe profile_changed", "cat profile_changed",
                                 "dan profile_changed"}));
}

TEST_F(social_rules_test, takes_a_claim_only_if_it_has_changed) {
  const auto claim = [this](const std::string& name, std::uint64_t at) {
    run(profile_from_claims("ann", name, "picture", at));
    return all<keyed::profile_row>().at(0).name;
  };
  EXPECT_EQ(claim("first", 10), "first");
  run(command::profile_put{{1, "ann"}, "ann", {"own", "own logo"}});
  EXPECT_EQ(claim("first", 20), "own");
  EXPECT_EQ(claim("second", 30), "second");
  EXPECT_EQ(claim("first", 20), "second") << "an older token";
  EXPECT_EQ(all<keyed::profile_row>().at(0).logo, "own logo");
  EXPECT_EQ(claim(std::string(255, 'a') + "é", 40), std::string(255, 'a'));
  EXPECT_FALSE(
    profile_from_claims("ann", {}, std::string(1'025, 'a'), 1).change.logo);
}

TEST_F(social_rules_test, keeps_omitted_settings_and_no_empty_row) {
  run(command::settings_put{"cat", group, true, {}, "<draft>"});
  run(command::settings_put{"cat", group, {}, true});
  EXPECT_EQ(
    all<keyed::settings_row>(),
    (std::vector{keyed::settings_row{"cat", group, true, true, "<draft>"}}));
  node.state_checkpoint();
  ASSERT_TRUE(files_hold("<draft>"));
  run(command::settings_put{"cat", group, false, false, ""});
  EXPECT_TRUE(all<keyed::settings_row>().empty());
  erase();
  EXPECT_FALSE(files_hold("<draft>"));
}

TEST_F(social_rules_test, erases_the_owner_and_keeps_the_group) {
  run(profile_from_claims("ann", "<name of ann>", {}, 1));
  run(command::settings_put{"ann", group, true, true, "<draft of ann>"});
  run(command::settings_put{"ben", {1, "ann@ben"}, {}, {}, "<draft to ann>"});
  node.save_to_tables();
  storage::scanned_store store{node.connect()};
  test::expect_same_with_finder(store, "ann", true);
  for (storage::user_removal walk{store, 1, "ann", true}; walk.busy();) {
    const auto step = *walk.step();
    for (const auto& x : step.commands)
      run(x);
    for (const auto& change : step.changes)
      for (const auto& x : change.commands)
        run(x);
  }
  erase();
  EXPECT_EQ(members(), "ben1 cat0 ");
  EXPECT_EQ(events(99), uid_list{" role_changed ben"});
  EXPECT_TRUE(all<keyed::created_group_row>().empty());
  EXPECT_FALSE(files_hold(" ann>"));
  EXPECT_EQ(add("ben", {"dan"}), errc::none);
}

TEST_F(social_rules_test, keeps_the_extra_of_the_back_end) {
  for (const auto& of : {channel_key{channel_type::person, "ann"}, group}) {
    const auto set = [&](const char* by, const char* extra) {
      return run(command::profile_put{of, by, {.extra = extra}}).error;
    };
    EXPECT_EQ(set("ann", R"({"a":1})"), errc::none);
    EXPECT_EQ(set("ann", R"({"a":2})"), errc::none);
    EXPECT_EQ(set("", R"({"a":2})"), errc::none) << "the same value counts";
    EXPECT_EQ(set("ann", R"({"a":3})"), errc::vetoed);
    EXPECT_EQ(set("ann", ""), errc::vetoed);
    EXPECT_EQ(rename("ann", of), errc::none);
    EXPECT_EQ(set("", ""), errc::none);
    EXPECT_EQ(set("ann", R"({"a":3})"), errc::none);
  }
}

TEST(back_end_extra_test, begins_at_level_10) {
  erasure_world w;
  const auto set = [&w](const char* by, const char* extra) {
    return w
      .run(command::profile_put{
        {channel_type::person, "ann"}, by, {.extra = extra}})
      .error;
  };
  w.begin_at_level(ninth_feature_level);
  EXPECT_EQ(set("", R"({"a":1})"), errc::none);
  EXPECT_EQ(set("ann", R"({"a":2})"), errc::none);
  w.raise_level();
  EXPECT_EQ(set("ann", R"({"a":3})"), errc::none);
}

} // namespace jindou::test
