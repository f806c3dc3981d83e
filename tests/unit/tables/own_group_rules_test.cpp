#include "messages/options.hpp"
#include "messages/policy/rights.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "tests/support/known_facts.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <algorithm>
#include <string>
#include <vector>

// Tests the roles and the rules of a group with the back end's own id.

namespace jindou::test {

namespace {

/// The members are ann, ben, cat and dan, and the feature level is 5.
struct own_group_test : testing::Test, erasure_world {
  using role = keyed::member_role;
  using rule = keyed::group_rule;

  own_group_test() {
    node.run(node.make.level(fifth_feature_level));
    run(command::channel_put{group, command::channel_flags::exists});
    set_members({"ann", "ben", "cat", "dan"});
  }

  void set_members(std::vector<std::string> uids) {
    run(command::members_add{group, command::list::subscriber, true,
                             std::move(uids)});
  }

  errc give(const std::string& uid, role x, const std::string& by = {}) {
    return run(command::role_put{group, by, uid, x}).error;
  }

  /// Makes ann the owner and dan an administrator.
  void give_roles() {
    raise_level();
    EXPECT_EQ(give("ann", role::owner), errc::none);
    EXPECT_EQ(give("dan", role::administrator), errc::none);
  }

  void turn(rule x, bool on) {
    const auto bit = static_cast<std::uint32_t>(x);
    const keyed::chosen_rules change{on ? bit : 0, on ? 0 : bit};
    EXPECT_EQ(run(command::group_rules_put{group, change}).error, errc::none);
  }

  errc silence(const std::string& by, const std::string& uid, bool on) {
    return run(command::group_silence{group, by, uid, on}).error;
  }

  member_facts facts(const std::string& uid) {
    return *storage::member_facts_of(node.replica(), group, uid);
  }

  /// Returns each user with a role, followed by its number.
  std::string roles() {
    const auto all
      = node.replica().rows().list(keyed::rows_with<keyed::role_row>(group));
    std::string res;
    for (const auto& x : *all)
      res += x.uid + std::to_string(static_cast<int>(x.role));
    return res;
  }

  std::string_view verdict(const std::string& uid, std::string_view right) {
    const auto* const named = std::ranges::find(policy::named_rights, right,
                                                &policy::named_right::name);
    return verdict_of(named->what, group, uid,
                      test::known_facts(facts(uid), true), options);
  }

  channel_key group{channel_type::group, "class-7"};
  option_values options;
};

} // namespace

TEST_F(own_group_test, keeps_the_released_rules_at_level_5) {
  EXPECT_EQ(give("ann", role::owner), errc::unsupported);
  EXPECT_EQ(run(command::group_settings{group, {}, true}).error,
            errc::unsupported);
  EXPECT_EQ(silence({}, "ben", true), errc::unsupported);
  run(command::members_add{group, command::list::allow, false, {"ann"}});
  EXPECT_EQ(
    (*node.replica().rows().find<keyed::channel_change_row>(group))->profile,
    0U);
}

TEST_F(own_group_test, gives_no_roles_to_other_channels) {
  raise_level();
  EXPECT_EQ(run(command::group_remove{group, "ben", {"ben"}}).error,
            errc::unsupported);
  for (const auto& x : {channel_key{channel_type::info, "news"},
                        channel_key{channel_type::group, "news____cmd"}}) {
    group = x;
    set_members({"ann"});
    EXPECT_EQ(give("ann", role::owner), errc::unsupported) << x.id;
  }
  group = {channel_type::group, "unknown"};
  EXPECT_EQ(run(command::group_rules_put{group, {1, 0}}).error,
            errc::unsupported);
}

TEST_F(own_group_test, allows_each_change_only_with_its_rule) {
  struct change {
    rule needs;
    std::string_view right;
    command::any by_owner;
  };
  give_roles();
  for (const auto& x : std::vector<change>{
         {rule::admins_change_members, "add_members",
          command::group_add{group, "ann", {"eve"}}},
         {rule::admins_change_members, "remove_members",
          command::group_remove{group, "ann", {"eve"}}},
         {rule::admins_change_members, "set_open",
          command::group_settings{group, "ann", {}, true}},
         {rule::admins_change_profile, "change_profile",
          command::profile_put{group, "ann", {"name"}}},
         {rule::owner_sets_roles, "set_roles",
          command::role_put{group, "ann", "ben", role::administrator}},
         {rule::members_leave, "leave",
          command::group_remove{group, "cat", {"cat"}}},
         {rule::owner_disbands, "disband",
          command::group_disband{group, "ann"}}}) {
    turn(x.needs, false);
    EXPECT_EQ(verdict("ann", x.right), "back_end_only") << x.right;
    EXPECT_EQ(run(x.by_owner).error, errc::vetoed) << x.right;
    turn(x.needs, true);
    EXPECT_EQ(verdict("ann", x.right), "allowed") << x.right;
    EXPECT_EQ(run(x.by_owner).error, errc::none) << x.right;
  }
  EXPECT_EQ(roles(), "");
  EXPECT_EQ(verdict("ann", "disband"), "disbanded");
}

TEST_F(own_group_test, lets_no_administrator_leave_together_with_another) {
  give_roles();
  turn(rule::admins_change_members, true);
  EXPECT_EQ(run(command::group_remove{group, "dan", {"ben", "dan"}}).error,
            errc::vetoed);
}

TEST_F(own_group_test, lets_nobody_inherit_a_role) {
  give_roles();
  set_members({"ben", "cat", "dan"});
  EXPECT_EQ(roles(), "dan2");
  set_members({"ann", "ben"});
  EXPECT_EQ(roles(), "");
}

TEST_F(own_group_test, has_a_successor_only_for_an_owner_who_goes) {
  give_roles();
  EXPECT_EQ(give("ann", role::member), errc::none);
  turn(rule::succession, true);
  set_members({"ann", "ben", "dan"});
  EXPECT_EQ(roles(), "dan2");
  give("ann", role::owner);
  EXPECT_EQ(give("ann", role::member), errc::invalid_argument);
  set_members({"ben", "dan"});
  EXPECT_EQ(roles(), "dan1");
}

TEST_F(own_group_test, lets_the_back_end_turn_off_a_rule_of_a_user_group) {
  raise_level();
  group = new_user_group("ann", "r");
  run(command::group_create{group, "ann", "ann", {"ann", "ben"}});
  turn(rule::succession, false);
  EXPECT_EQ(run(command::group_remove{group, "ann", {"ann"}}).error,
            errc::none);
  EXPECT_EQ(roles(), "");
}

TEST_F(own_group_test, keeps_the_deny_entries_of_the_back_end) {
  give_roles();
  const command::members_add deny{group, command::list::deny, false, {"ben"}};
  for (const auto& by_back_end : std::vector<command::any>{
         deny, command::group_silence{group, {}, "ben", true}}) {
    EXPECT_EQ(silence("dan", "ben", true), errc::none);
    EXPECT_EQ(silence("dan", "ben", false), errc::none);
    silence("dan", "ben", true);
    run(by_back_end);
    silence("dan", "ben", true);
    EXPECT_EQ(silence("ann", "ben", false), errc::vetoed);
    EXPECT_EQ(silence({}, "ben", false), errc::none);
    EXPECT_FALSE(facts("ben").denied);
  }
}

TEST_F(own_group_test, reveals_no_member_to_a_user_who_sets_a_role) {
  give_roles();
  turn(rule::owner_sets_roles, true);
  EXPECT_EQ(give("cat", role::member, "ben"), errc::not_allowed);
  EXPECT_EQ(give("zoe", role::member, "ben"), errc::not_allowed);
}

TEST_F(own_group_test, limits_administrators_without_an_owner) {
  raise_level();
  std::vector<std::string> uids;
  uids.reserve(200);
  for (int i = 0; i < 200; ++i)
    uids.push_back("u" + std::to_string(i));
  set_members(uids);
  for (std::size_t i = 0; i < keyed::role_row::administrators_max; ++i)
    ASSERT_EQ(give(uids[i], role::administrator), errc::none);
  EXPECT_EQ(give(uids.back(), role::administrator), errc::too_large);
  // The limit in the command is that of a user group.
  turn(rule::admins_change_members, true);
  EXPECT_EQ(run(command::group_add{group, "u0", {"eve"}, 200}).error,
            errc::none);
}

} // namespace jindou::test
