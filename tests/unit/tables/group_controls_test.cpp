#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the rules that feature level 4 has added to user groups.

namespace jindou::test {

namespace {

/// The owner is ann, the administrator is dan, and the feature level is 3.
struct group_controls_test : testing::Test, erasure_world {
  group_controls_test() {
    node.run(node.make.level(third_feature_level));
    run(
      command::group_create{group, "ann", "ann", {"ann", "ben", "cat", "dan"}});
    run(command::role_put{group, "ann", "dan",
                          keyed::member_role::administrator});
  }

  member_facts facts(const std::string& uid) {
    return *storage::member_facts_of(node.replica(), group, uid);
  }

  bool owns(const std::string& uid) {
    return facts(uid).role == keyed::member_role::owner;
  }

  errc take_out(const std::string& by, std::vector<std::string> uids) {
    return run(command::group_remove{group, by, std::move(uids)}).error;
  }

  errc silence(const char* by, const std::string& uid, bool on = true) {
    return run(command::group_silence{group, by, uid, on}).error;
  }

  errc join(const std::string& uid) {
    return run(command::group_join{group, uid}).error;
  }

  void open_group() {
    raise_level();
    EXPECT_EQ(run(command::group_settings{group, "dan", {}, true}).error,
              errc::none);
  }

  static std::vector<std::string> invented(const char* stem, int count) {
    std::vector<std::string> res;
    res.reserve(count);
    for (int i = 0; i < count; ++i)
      res.push_back(stem + std::to_string(i));
    return res;
  }

  template <class Row>
  std::size_t count() {
    return node.replica().rows().list(keyed::rows_with<Row>())->size();
  }

  const channel_key group = new_user_group("ann", "r");
};

} // namespace

TEST_F(group_controls_test, keeps_the_released_rules_at_level_3) {
  run(command::members_add{group, command::list::deny, false, {"dan"}});
  EXPECT_EQ(take_out("dan", {"cat"}), errc::none);
  EXPECT_EQ(take_out("ann", {"ann"}), errc::none);
  EXPECT_TRUE(owns("ben"));
  raise_level();
  EXPECT_EQ(count<keyed::removed_member_row>(), 0U);
}

TEST_F(group_controls_test, gives_a_denied_owner_no_power_but_to_leave) {
  raise_level();
  run(command::members_add{group, command::list::deny, false, {"ann"}});
  for (const auto& x : std::vector<command::any>{
         command::profile_put{group, "ann", {"name"}},
         command::group_add{group, "ann", {"eve"}},
         command::group_remove{group, "ann", {"ben"}},
         command::role_put{group, "ann", "ben", keyed::member_role::owner},
         command::group_silence{group, "ann", "ann", false},
         command::group_settings{group, "ann", true},
         command::group_disband{group, "ann"}})
    EXPECT_EQ(run(x).error, errc::denied) << x.index();
  EXPECT_EQ(silence("dan", "ann", false), errc::not_allowed);
  EXPECT_EQ(take_out("ann", {"ann"}), errc::none);
}

TEST_F(group_controls_test, keeps_a_removal_by_the_back_end_from_level_10) {
  const auto remove = [this](const channel_key& from, const char* uid) {
    run(command::members_remove{from, command::list::subscriber, {uid, "eve"}});
  };
  node.run(node.make.level(ninth_feature_level));
  remove(group, "ben");
  node.run(node.make.level(tenth_feature_level));
  remove(group, "cat");
  const channel_key plain{channel_type::group, "plain"};
  run(command::members_add{plain, command::list::subscriber, false, {"cat"}});
  remove(plain, "cat");
  EXPECT_EQ(count<keyed::removed_member_row>(), 1U);
  run(command::group_settings{group, "dan", {}, true});
  EXPECT_EQ(join("ben"), errc::none);
  EXPECT_EQ(join("cat"), errc::denied);
  EXPECT_EQ(join("eve"), errc::none) << "she never was a member";
}

TEST_F(group_controls_test, lets_the_chosen_member_succeed_once) {
  raise_level();
  run(keyed::put_row(keyed::successor_row{group, "cat"}));
  take_out("ann", {"ann"});
  EXPECT_TRUE(owns("cat"));
  EXPECT_EQ(count<keyed::successor_row>(), 0U);
}

TEST_F(group_controls_test, prefers_an_administrator_if_the_choice_has_left) {
  raise_level();
  run(keyed::put_row(keyed::successor_row{group, "cat"}));
  take_out("ann", {"ann", "cat"});
  EXPECT_TRUE(owns("dan"));
}

TEST_F(group_controls_test, lets_no_silenced_member_succeed) {
  raise_level();
  silence("ann", "dan");
  silence("ann", "ben");
  take_out("ann", {"ann"});
  EXPECT_TRUE(owns("cat"));
}

TEST_F(group_controls_test, plans_no_deletion_of_a_silenced_members_chat) {
  raise_level();
  const auto before = count<keyed::pending_change_row>();
  EXPECT_EQ(silence("dan", "ben"), errc::none);
  EXPECT_TRUE(facts("ben").denied);
  EXPECT_EQ(count<keyed::pending_change_row>(), before);
}

TEST_F(group_controls_test, limits_silenced_users_and_joins) {
  open_group();
  for (const auto* stem : {"a", "b", "c", "d"})
    run(command::members_add{group, command::list::deny, false,
                             invented(stem, 250)});
  EXPECT_EQ(silence("ann", "ben"), errc::too_large);
  run(command::group_add{group, "ann", invented("m", 495)});
  EXPECT_EQ(join("eve"), errc::none);
  EXPECT_EQ(join("fay"), errc::too_large);
  EXPECT_EQ(join("eve"), errc::none);
}

TEST_F(group_controls_test, remembers_the_latest_removals) {
  open_group();
  take_out("ann", {"cat"});
  for (const auto* stem : {"a", "b"}) {
    EXPECT_EQ(join("cat"), errc::denied);
    ++node.make.head().log_time;
    take_out("ann", invented(stem, 500));
  }
  EXPECT_EQ(count<keyed::removed_member_row>(), 1'000U);
  EXPECT_EQ(join("cat"), errc::none);
  run(command::group_disband{group, "ann"});
  EXPECT_EQ(count<keyed::removed_member_row>(), 0U);
}

TEST_F(group_controls_test, lets_nobody_take_over_an_empty_group) {
  open_group();
  for (const auto* uid : {"ann", "ben", "cat", "dan"})
    take_out(uid, {uid});
  EXPECT_EQ(join("eve"), errc::not_subscribed);
}

} // namespace jindou::test
