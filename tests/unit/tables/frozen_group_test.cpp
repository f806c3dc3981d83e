#include "messages/options.hpp"
#include "messages/policy/rights.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "tests/support/known_facts.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests what the replicas reject in a frozen group. A node can have checked a
// command before the freeze, so only these rules decide a race.

namespace jindou::test {

namespace {

/// Ann owns a group with all rules, and has sent its only message.
struct frozen_group_test : testing::Test, erasure_world {
  frozen_group_test() {
    node.run(node.make.level(sixth_feature_level));
    run(command::channel_put{group, command::channel_flags::exists});
    run(command::members_add{
      group, command::list::subscriber, false, {"ann", "ben"}});
    run(command::role_put{group, {}, "ann", keyed::member_role::owner});
    run(command::group_rules_put{group, {127, 0}});
    run(command::group_settings{group, {}, {}, true});
    entry = node.make.head().index;
    EXPECT_EQ(run(text("1")).seq, 1U);
  }

  command::append_message text(std::string_view number,
                               std::uint16_t flags = 0) const {
    command::append_message res;
    res.message_id = 7;
    res.channel_type = group.type;
    res.channel_id = group.id;
    res.flags = flags;
    res.from_uid = "ann";
    res.client_msg_no = number;
    res.payload = "quote";
    return res;
  }

  command::message_edit edit(std::uint16_t flags) const {
    command::message_edit res{group, 1, entry, 0, 0, "r", 1, {}};
    EXPECT_EQ(command::encode(text("1", flags), res.message), errc::none);
    return res;
  }

  command::messages_delete recall(bool by_user) const {
    return {group, {{1, 7, entry, 0, "ann", {}}}, by_user};
  }

  void freeze(bool on = true) {
    raise_level();
    EXPECT_EQ(run(command::group_freeze{group, on}).error, errc::none);
  }

  member_facts facts() {
    return *storage::member_facts_of(node.replica(), group, "ann");
  }

  /// Each of them succeeds after those before it.
  std::vector<command::any> changes_of_users() const {
    using keyed::member_role;
    return {text("2"),
            edit(0),
            command::reaction_put{group, 1, 7, "ben", "x", true},
            command::reaction_put{group, 1, 7, "ben", "", true},
            command::pin_put{group, 1, 7, "ann"},
            command::pin_put{group, 1, 7, "ann", false},
            recall(true),
            command::profile_put{group, "ann", {"name"}},
            command::group_add{group, "ann", {"cat"}},
            command::group_remove{group, "ann", {"cat"}},
            command::group_join{group, "dan"},
            command::group_silence{group, "ann", "ben", true},
            command::role_put{group, "ann", "ben", member_role::administrator},
            command::group_settings{group, "ann", true},
            command::group_remove{group, "ben", {"ben"}},
            command::group_disband{group, "ann"}};
  }

  channel_key group{channel_type::group, "ticket"};
  std::uint64_t entry = 0;
};

} // namespace

TEST_F(frozen_group_test, rejects_each_change_of_a_user_until_it_is_lifted) {
  freeze();
  for (const auto& x : changes_of_users())
    EXPECT_EQ(run(x).error, errc::frozen) << x.index();
  freeze(false);
  for (const auto& x : changes_of_users())
    EXPECT_EQ(run(x).error, errc::none) << x.index();
}

TEST_F(frozen_group_test, takes_the_changes_of_the_back_end) {
  namespace flags = command::append_flags;
  freeze();
  for (const auto& x : std::vector<command::any>{
         text("2", flags::once), text("3", flags::no_duplicate_check),
         edit(flags::no_duplicate_check), command::pin_put{group, 1, 7, {}},
         command::reaction_put{group, 1, 7, "ben", ""}, recall(false),
         command::profile_put{group, {}, {"name"}},
         command::role_put{group, {}, "ben", keyed::member_role::administrator},
         command::group_silence{group, {}, "ben", true},
         command::group_settings{group, {}, true},
         command::members_remove{group, command::list::subscriber, {"ben"}},
         command::messages_hide{group, 2, {}}})
    EXPECT_EQ(run(x).error, errc::none) << x.index();
  EXPECT_TRUE(facts().is_frozen());
}

TEST_F(frozen_group_test, confirms_the_retry_of_a_message_from_before) {
  freeze();
  EXPECT_TRUE(run(text("1")).duplicate);
}

TEST_F(frozen_group_test, stays_frozen_when_other_flags_change) {
  freeze();
  run(command::channel_put{group, command::channel_flags::exists});
  run(command::flag_put{group, command::channel_flags::ban, false});
  run(command::channel_disband{group});
  EXPECT_TRUE(facts().is_frozen());
  freeze(false);
  EXPECT_FALSE(facts().is_frozen()) << "also in a disbanded group";
}

TEST_F(frozen_group_test, names_the_reason_for_every_right) {
  freeze();
  const auto known = test::known_facts(facts(), true);
  for (const auto& [name, what] : policy::named_rights)
    EXPECT_EQ(verdict_of(what, group, "ann", known, {}), "frozen") << name;
}

TEST_F(frozen_group_test, needs_level_7_and_an_existing_group) {
  EXPECT_EQ(run(command::group_freeze{group, true}).error, errc::corrupt);
  EXPECT_EQ(run(recall(true)).error, errc::corrupt);
  raise_level();
  const channel_key info{channel_type::info, "news"};
  run(command::channel_put{info, command::channel_flags::exists});
  for (const auto& x : {info, channel_key{channel_type::group, "unknown"}})
    EXPECT_EQ(run(command::group_freeze{x, true}).error, errc::unsupported);
}

} // namespace jindou::test
