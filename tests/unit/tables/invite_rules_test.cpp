#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/invites/invite_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the rules of invitation links, and of the settings of `flags_put`.

namespace jindou::test {

namespace {

namespace bits = command::channel_flags;
using command::list;

/// The back end has the links "joins" and "asks" for a group without roles.
struct invite_rules_test : testing::Test, erasure_world {
  static constexpr std::uint64_t never = INT64_MAX;

  invite_rules_test() {
    node.run(node.make.level(ninth_feature_level));
    run(command::members_add{
      group, list::subscriber, false, {"ann", "ben", "cat", "old"}});
    run(command::members_remove{group, list::subscriber, {"old"}});
    raise_level();
    run(command::invite_put{group, {}, "joins", {}, never});
    run(command::invite_put{group, {}, "asks", {}, never, true});
  }

  /// Makes ann an administrator who changes the members, and lets users leave.
  void give_roles() {
    run(command::role_put{group, {}, "ann", keyed::member_role::administrator});
    run(command::group_rules_put{group, {.on = 1 | 4}});
  }

  errc join(const std::string& uid, const std::string& secret = "joins") {
    return run(command::invite_join{group, uid, secret}).error;
  }

  errc ask(const std::string& uid) {
    return run(command::join_request_put{group, uid, "asks"}).error;
  }

  errc answer(const std::string& by, const std::string& uid, bool yes) {
    return run(command::join_request_end{group, by, uid, yes}).error;
  }

  void drop_from_list(const std::string& uid) {
    const std::vector<command::any> steps{
      command::members_remove{group, list::subscriber, {uid}}};
    run(*command::with_steps({group}, steps));
  }

  invite_view view(const std::string& uid = {}, std::uint64_t now = 0) {
    return *storage::view_of(fetch_invites{group, uid, now}, node.replica());
  }

  const channel_key group{channel_type::group, "club"};
};

} // namespace

TEST_F(invite_rules_test, admits_only_with_a_living_link_of_the_right_kind) {
  run(command::invite_put{group, {}, "expired", {}, 1});
  for (const auto* secret : {"", "wrong", "asks", "expired"})
    EXPECT_EQ(join("dan", secret), errc::not_found) << secret;
  EXPECT_EQ(join("dan"), errc::none);
  EXPECT_TRUE(view("dan").facts.subscribed);
  run(command::group_freeze{group, true});
  EXPECT_EQ(join("eve"), errc::frozen);
  run(command::invite_drop{group, {}, "joins"});
  EXPECT_EQ(join("eve"), errc::not_found);
  run(command::flag_put{group, bits::disband, true});
  EXPECT_EQ(ask("eve"), errc::not_found);
}

TEST_F(invite_rules_test, bars_each_kind_of_removed_user) {
  EXPECT_EQ(join("old"), errc::denied);
  node.make.head().time = node.make.head().log_time + 1;
  drop_from_list("ben");
  run(command::members_add{group, list::subscriber, true, {"ann"}});
  give_roles();
  for (const auto* uid : {"dan", "eve", "fay"})
    EXPECT_EQ(join(uid), errc::none);
  run(command::members_remove{group, list::subscriber, {"dan"}});
  run(command::group_remove{group, "eve", {"eve"}});
  run(command::group_remove{group, "ann", {"eve", "fay"}});
  run(command::members_add{group, list::deny, false, {"gus"}});
  run(command::observers_add{group, {"oli"}});
  for (const auto* uid : {"ben", "cat", "dan", "eve", "fay", "gus", "oli"}) {
    EXPECT_EQ(join(uid), errc::denied) << uid;
    EXPECT_EQ(ask(uid), errc::denied) << uid;
  }
}

TEST_F(invite_rules_test, admits_again_until_the_back_end_has_chosen_the_user) {
  give_roles();
  run(command::group_remove{group, "ben", {"ben"}});
  EXPECT_EQ(join("ben"), errc::none);
  drop_from_list("ben");
  EXPECT_EQ(join("ben"), errc::none);
  drop_from_list("ben");
  run(command::members_add{group, list::subscriber, false, {"ben"}});
  drop_from_list("ben");
  EXPECT_EQ(join("ben"), errc::denied);
}

TEST_F(invite_rules_test, lets_only_an_administrator_manage_and_keep_links) {
  give_roles();
  ask("dan");
  for (const auto& x : std::vector<command::any>{
         command::invite_put{group, "ben", "his", {}, never},
         command::invite_drop{group, "ben", "joins"},
         command::join_request_end{group, "ben", "dan", true}})
    EXPECT_EQ(run(x).error, errc::not_allowed);
  run(command::invite_put{group, "ann", "hers", {}, never});
  EXPECT_EQ(join("eve", "hers"), errc::none);
  run(command::role_put{group, {}, "ann", keyed::member_role::member});
  EXPECT_EQ(join("fay", "hers"), errc::not_found);
}

TEST_F(invite_rules_test, answers_a_request_once) {
  EXPECT_EQ(answer({}, "dan", true), errc::not_found);
  for (const auto* uid : {"dan", "dan", "eve", "fay"})
    EXPECT_EQ(ask(uid), errc::none);
  EXPECT_EQ(view().requests.size(), 3U);
  EXPECT_FALSE(view("dan").facts.subscribed);
  for (int attempt = 0; attempt < 2; ++attempt) {
    EXPECT_EQ(answer({}, "dan", true), errc::none);
    EXPECT_EQ(answer({}, "eve", false), errc::none);
  }
  EXPECT_TRUE(view("dan").facts.subscribed);
  EXPECT_EQ(ask("eve"), errc::denied);
  EXPECT_FALSE(view("eve", never - 1).is_barred);
  run(command::invite_drop{group, {}, "asks"});
  EXPECT_EQ(answer({}, "fay", true), errc::not_found);
}

TEST_F(invite_rules_test, limits_the_links_and_the_requests) {
  const auto add_link = [this](int n, std::uint64_t end) {
    return run(command::invite_put{group, {}, std::to_string(n), {}, end});
  };
  for (int i = 0; i < 40; ++i)
    add_link(i, i < 20 ? 1 : never);
  EXPECT_EQ(view().links.size(), 20U);
  EXPECT_EQ(add_link(40, never).error, errc::too_large);
  for (int i = 0; i < 1'000; ++i)
    node.replica().rows().put(keyed::join_request_row{
      group, "u" + std::to_string(i), "asks", never / 2});
  EXPECT_EQ(ask("dan"), errc::too_large);
  answer({}, "u7", false);
  EXPECT_EQ(ask("dan"), errc::none);
}

TEST_F(invite_rules_test, lets_an_administrator_set_only_its_own_settings) {
  give_roles();
  const auto put
    = [this](const char* by, std::uint32_t flag, std::uint32_t seconds) {
        return run(command::flags_put{group, flag, flag, by, seconds}).error;
      };
  EXPECT_EQ(put("ben", bits::readers_react, 5), errc::not_allowed);
  EXPECT_EQ(put("ann", bits::public_read, 5), errc::invalid_argument);
  EXPECT_EQ(put("ann", 0, 3'601), errc::invalid_argument);
  EXPECT_EQ(put("ann", bits::readers_react, 5), errc::none);
  run(command::channel_put{group, bits::large});
  EXPECT_EQ(view().facts.slow_seconds, 5U);
  EXPECT_NE(view().facts.flags & bits::readers_react, 0U);
  put("ann", 0, 0);
  EXPECT_FALSE(*node.replica().rows().has<keyed::slow_mode_row>());
}

} // namespace jindou::test
