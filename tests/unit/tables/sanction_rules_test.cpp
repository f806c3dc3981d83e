#include "messages/policy/sanctions.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/invites/invite_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests that the replicas follow the table of `policy::effect_on`.

namespace jindou::test {

namespace {

using policy::occasion;
using policy::sanction;

/// A public group with the administrator ann, and the links "joins" and "asks".
struct sanctioning_world : erasure_world {
  static constexpr std::uint64_t far_future = INT64_MAX;
  static constexpr auto members = command::list::subscriber;

  explicit sanctioning_world(bool is_user_group)
      : group(is_user_group ? new_user_group("ann", "1")
                            : channel_key{channel_type::group, "club"}) {
    // nop
  }

  void make_group() {
    if (group.id != "club")
      run(command::group_create{group, "ann", "ann", {"ann"}});
    run(command::members_add{group, members, false, {"ann", "ben", "cat"}});
    run(command::role_put{group, {}, "ann", keyed::member_role::owner});
    run(command::group_rules_put{group, {.on = 1 | 4}});
  }

  void open_group() {
    constexpr auto flag = command::channel_flags::public_read;
    run(command::flags_put{group, flag, flag});
    run(command::invite_put{group, {}, "joins", {}, far_future});
    run(command::invite_put{group, {}, "asks", {}, far_future, true});
  }

  errc put(sanction kind, const std::string& by, bool on) {
    if (kind == sanction::silence)
      return run(command::group_silence{group, by, "mal", on}).error;
    if (kind == sanction::bar)
      return run(command::bar_put{group, by, "mal", on}).error;
    if (!on)
      return add(by);
    if (kind == sanction::decline) {
      run(command::join_request_put{group, "mal", "asks"});
      return run(command::join_request_end{group, by, "mal", false}).error;
    }
    run(command::members_add{group, members, false, {"mal"}});
    // A reset leaves no row with the name of the user.
    return by.empty()
             ? run(command::members_add{group, members, true, {"ann"}}).error
             : run(command::group_remove{group, by, {"mal"}}).error;
  }

  /// The user leaves again, so that a link shows which sanction has stayed.
  errc add(const std::string& by) {
    const auto res
      = by.empty() ? run(command::members_add{group, members, false, {"mal"}})
                   : run(command::group_add{group, by, {"mal"}});
    run(command::group_remove{group, "mal", {"mal"}});
    return res.error;
  }

  void erase_account(const char* uid, bool keeps_bans) {
    const auto started = ++node.make.head().time;
    for (const auto is_first : {true, false, false}) {
      node.compact();
      storage::scanned_store store{node.connect()};
      storage::user_removal walk{store, 1, uid, is_first};
      for (walk.keep({.keeps_removals = keeps_bans}, started); walk.busy();)
        run_step(*walk.step());
    }
  }

  void run_step(const storage::removal_step& step) {
    for (const auto& x : step.commands)
      EXPECT_EQ(run(x).error, errc::none);
    for (const auto& change : step.changes)
      for (const auto& x : change.commands)
        run(x);
  }

  errc let_happen(sanction kind, occasion when) {
    if (when == occasion::addition)
      return add({});
    if (when == occasion::own_entry)
      return join("mal");
    if (when > occasion::showing_profile)
      return put(kind, when == occasion::undo_by_back_end ? "" : "ann", false);
    erase_account("mal", when == occasion::erasure);
    return errc::none;
  }

  errc join(const std::string& uid, const std::string& secret = "joins") {
    const auto res = run(command::invite_join{group, uid, secret}).error;
    if (res == errc::none)
      run(command::group_remove{group, uid, {uid}});
    return res;
  }

  void expect_table(policy::imposed_sanction x, occasion when) {
    using enum policy::sanction_effect;
    const auto expected = effect_on(x, when);
    EXPECT_EQ(let_happen(x.kind, when) != errc::none, expected == prevents);
    EXPECT_EQ(join("mal"), expected == ends ? errc::none : errc::denied);
  }

  /// Ends with the undo of the back end, so the next case starts clean.
  void expect_table_twice(policy::imposed_sanction x, occasion when) {
    for (const auto is_erased : {false, true}) {
      SCOPED_TRACE(testing::Message{} << "sanction " << static_cast<int>(x.kind)
                                      << ", back end " << x.by_back_end
                                      << ", occasion " << static_cast<int>(when)
                                      << ", erased before " << is_erased);
      ASSERT_EQ(put(x.kind, x.by_back_end ? "" : "ann", true), errc::none);
      if (is_erased)
        erase_account("mal", true);
      expect_table(x, when);
      ASSERT_EQ(put(x.kind, {}, false), errc::none);
    }
  }

  const channel_key group;
};

/// The parameter is true for a user group.
struct sanction_rules_test : testing::TestWithParam<bool>, sanctioning_world {
  sanction_rules_test() : sanctioning_world(GetParam()) {
    node.make.head().time = node.make.head().log_time + 1;
    begin_at_level(ninth_feature_level);
    make_group();
    run(command::group_remove{group, "ben", {"ben"}});
    run(command::group_remove{group, "ann", {"cat"}});
    raise_level();
    ++node.make.head().time;
    open_group();
  }
};

} // namespace

TEST_P(sanction_rules_test, follows_the_table_also_after_an_erasure) {
  using enum occasion;
  for (const auto kind :
       {sanction::silence, sanction::bar, sanction::removal, sanction::decline})
    for (const auto when : {erasure, erasure_without_bans, addition, own_entry,
                            undo_by_administrator, undo_by_back_end})
      for (const auto by_back_end : {false, true})
        expect_table_twice({kind, by_back_end}, when);
}

TEST_P(sanction_rules_test, keeps_nothing_of_an_erased_member_or_leaver) {
  run(command::members_add{group, members, false, {"dan"}});
  EXPECT_EQ(join("eve"), errc::none);
  for (const auto* uid : {"dan", "eve"}) {
    erase_account(uid, true);
    EXPECT_EQ(join(uid), errc::none) << uid;
  }
}

TEST_P(sanction_rules_test, lets_the_back_end_take_over_but_no_administrator) {
  for (const auto kind : {sanction::silence, sanction::bar}) {
    for (const auto* by : {"ann", "", "ann"})
      EXPECT_EQ(put(kind, by, true), errc::none);
    EXPECT_EQ(put(kind, "ann", false), errc::vetoed);
  }
}

TEST_P(sanction_rules_test, lets_an_administrator_end_a_bar_without_author) {
  run(keyed::put_row(keyed::barred_row{group, "mal"}));
  EXPECT_EQ(put(sanction::bar, "ann", false), errc::none);
  EXPECT_EQ(join("mal"), errc::none);
}

TEST_P(sanction_rules_test, rejects_each_addition_that_a_bar_has_overtaken) {
  put(sanction::bar, "ann", true);
  const std::vector<command::any> steps{
    command::labels_put{group, "new"},
    command::members_add{group, members, false, {"dan", "mal"}}};
  for (const auto& x : std::vector<command::any>{
         steps.back(), command::group_add{group, "ann", {"mal"}},
         command::members_assign{group, {"mal"}},
         command::observers_add{group, {"mal"}},
         *command::with_steps({group}, steps)})
    EXPECT_EQ(run(x).error, errc::version_conflict);
}

TEST_P(sanction_rules_test, admits_a_user_who_left_before_the_upgrade) {
  EXPECT_EQ(join("ben"), errc::none);
  EXPECT_EQ(join("cat"), errc::denied);
}

TEST_P(sanction_rules_test, does_not_revive_a_link_with_the_makers_right) {
  using keyed::member_role;
  run(command::members_add{group, members, false, {"dan"}});
  const command::any promotion
    = command::role_put{group, {}, "dan", member_role::administrator};
  const std::vector<std::vector<command::any>> interruptions{
    {command::role_put{group, {}, "dan", member_role::member}, promotion},
    {command::group_rules_put{group, {.off = 1}},
     command::group_rules_put{group, {.on = 1}}}};
  run(promotion);
  for (const auto& steps : interruptions) {
    run(command::invite_put{group, "dan", "his", {}, far_future});
    EXPECT_EQ(join("eve", "his"), errc::none);
    for (const auto& x : steps)
      run(x);
    EXPECT_EQ(join("eve", "his"), errc::not_found);
  }
}

INSTANTIATE_TEST_SUITE_P(both_kinds_of_group, sanction_rules_test,
                         testing::Bool());

} // namespace jindou::test
