#include "messages/basics/channel_id.hpp"
#include "messages/users/erasure_job.hpp"
#include "storage/backup/restore/later_changes.hpp"
#include "tests/support/entry_maker.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::storage::backup_log {

namespace {

class later_changes_test : public testing::Test {
protected:
  void add(const command::any& x) {
    all.add(make(x), ++now_ms);
  }

  const channel_key ann{channel_type::person, "ann"};
  const channel_key team{channel_type::group, "team"};
  test::entry_maker make;
  later_changes all;
  std::uint64_t now_ms = 0;
};

} // namespace

TEST_F(later_changes_test, lists_each_erasure_and_ban_once) {
  namespace bits = command::channel_flags;
  add(command::flag_put{ann, bits::ban | bits::banned_by_moderator, true});
  add(command::channel_put{team, bits::send_ban});
  add(command::group_freeze{team, true});
  add(command::group_disband{team, "ann"});
  add(command::group_erase{team});
  for (const auto& x : start_of_erasure("ann", 5, {.keeps_reports = true}))
    add(x);
  add(command::group_erase{team});
  add(command::group_erase{{team.type, command_channel_id(team.id)}});
  add(command::control_put{"erasing/KEY/5/all", "counts"});
  using enum change_kind;
  const std::vector<later_change> wanted{
    {banned, ann, 1},     {send_banned, team, 2},  {frozen, team, 3},
    {disbanded, team, 4}, {group_erased, team, 5}, {user_erased, ann, 6}};
  EXPECT_EQ(all.listed(), wanted);
}

TEST_F(later_changes_test, lists_the_steps_of_an_entry) {
  const std::vector<command::any> steps{command::group_freeze{team, true}};
  add(*command::with_steps({team}, steps));
  const std::vector<later_change> wanted{{change_kind::frozen, team, 1}};
  EXPECT_EQ(all.listed(), wanted);
}

TEST_F(later_changes_test, forgets_a_ban_that_was_lifted) {
  namespace bits = command::channel_flags;
  add(command::flag_put{ann, bits::ban, true});
  add(command::flag_put{team, bits::ban, true});
  add(command::flag_put{ann, bits::send_ban, false});
  add(command::channel_put{team, bits::exists, true});
  EXPECT_EQ(all.listed().size(), 2U);
  add(command::flag_put{ann, bits::ban, false});
  add(command::channel_put{team, 0});
  EXPECT_TRUE(all.listed().empty());
}

TEST_F(later_changes_test, a_flood_of_one_kind_hides_no_other) {
  constexpr auto most = later_changes::listed_per_kind_max;
  for (std::size_t i = 0; i < most + 5; ++i)
    add(command::group_erase{{team.type, std::to_string(i)}});
  add(start_of_erasure("ann", 5).front());
  EXPECT_EQ(all.listed().size(), most + 1);
  EXPECT_EQ(all.listed().back().subject, ann);
  EXPECT_EQ(all.unlisted(), 5U);
}

} // namespace jindou::storage::backup_log
