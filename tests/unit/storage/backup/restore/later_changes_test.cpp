#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/backup/restore/later_changes.hpp"
#include "tests/support/entry_maker.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::backup_log {

namespace {

class later_changes_test : public testing::Test {
protected:
  void add(const command::any& x) {
    all.add(make(x), ++now_ms);
  }

  std::vector<std::string> texts() const {
    std::vector<std::string> res;
    for (const auto& x : all.listed())
      res.push_back(change_text(x.kind, x.subject, x.detail));
    return res;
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
  add(command::send_ban_put{team, true});
  add(command::group_freeze{team, true});
  add(command::group_disband{team, "ann"});
  add(command::group_erase{team});
  for (const auto& x : start_of_erasure("ann", 5, {.keeps_reports = true}))
    add(x);
  add(command::group_erase{team});
  add(command::group_erase{{team.type, command_channel_id(team.id)}});
  add(command::control_put{"erasing/KEY/5/all", "counts"});
  add(command::flag_put{team, bits::send_ban, false}); // It lifts nothing.
  using enum change_kind;
  const std::vector<later_change> wanted{
    {banned, ann, 1},     {send_banned, team, 2},  {frozen, team, 3},
    {disbanded, team, 4}, {group_erased, team, 5}, {user_erased, ann, 6}};
  EXPECT_EQ(all.listed(), wanted);
}

TEST_F(later_changes_test, lists_each_loss_of_a_right_without_secrets) {
  using namespace command;
  const std::vector<std::pair<any, std::string>> cases{
    {invite_drop{team, "ann", "secret"}, "revoked a link to channel 2/team"},
    {keyed::put_row(keyed::barred_row{team, "eve"}),
     "barred user eve from channel 2/team"},
    {group_remove{team, "ann", {"eve"}},
     "removed user eve from channel 2/team"},
    {members_remove{team, list::subscriber, {"max"}},
     "removed user max from channel 2/team"},
    {flags_put{team, channel_flags::public_read, 0},
     "turned off public_read for channel 2/team"},
    {group_settings{team, "ann", true},
     "turned on read_only for channel 2/team"},
    {group_rules_put{team, {.off = 4}},
     "turned off members_leave for channel 2/team"},
    {group_silence{team, "ann", "eve", true},
     "silenced user eve in channel 2/team"},
    {bar_put{team, "ann", "max", true}, "barred user max from channel 2/team"},
    {join_request_end{team, "ann", "max", false},
     "declined the request of user max to join channel 2/team"},
    {role_put{team, "ann", "eve"}, "demoted user eve in channel 2/team"},
    {block_put{"ann", "eve", true},
     "put user eve on the deny list of user ann"},
    {keyed::put_row(keyed::blocked_group_row{"ann", team}),
     "user ann blocked the group team"},
    {members_remove{{ann.type, "____system"}, list::allow, {"bot"}},
     "removed the system account bot"},
    {control_put{"manager token shop", ""}, "revoked the manager token shop"},
    {messages_hide{team, 0, ""}, "purged channel 2/team"},
    {group_remove{team, "ben", {"ben"}}, "user ben left channel 2/team"},
    {members_clear{team}, "changed the members of channel 2/team"},
    {device_put{.uid = "ann", .token = "secret"},
     "replaced or revoked the stored token of user ann"},
    {device_token_put{"oli", 1, "d"},
     "replaced or revoked the stored token of user oli"},
    {devices_log_out{"pia", 1, false, "d"},
     "replaced or revoked the stored token of user pia"}};
  std::vector<std::string> wanted;
  for (const auto& [x, text] : cases) {
    add(x);
    wanted.push_back(text);
  }
  EXPECT_EQ(texts(), wanted);
}

TEST_F(later_changes_test, lists_no_right_that_was_given_or_given_back) {
  using namespace command;
  constexpr auto bit = channel_flags::public_read;
  for (const auto& x : std::vector<any>{
         keyed::put_row(keyed::barred_row{team, "eve"}),
         keyed::drop_rows<keyed::barred_row>(team, std::string{"eve"}),
         keyed::drop_rows<keyed::barred_row>(team), flags_put{team, bit, 0},
         flags_put{team, bit, bit}, group_remove{team, "ann", {"eve"}},
         group_add{team, "ann", {"eve"}}, messages_hide{team, 7, "policy"},
         bar_put{team, "", "max", true}, bar_put{team, "", "max", false},
         members_remove{team, list::deny, {"eve"}}})
    add(x);
  EXPECT_EQ(texts(), std::vector<std::string>{});
}

TEST_F(later_changes_test, the_steps_of_an_erasure_hide_no_other_change) {
  namespace bits = command::channel_flags;
  add(command::device_put{.uid = "ben", .token = "secret"});
  add(command::flag_put{team, bits::ban, true});
  add(start_of_erasure("ann", 5).front());
  add(command::members_remove{team, command::list::subscriber, {"ann"}});
  add(command::messages_hide{{ann.type, "ann@ben"}, 0, ""});
  add(command::channel_put{team, bits::lost_conversations});
  const std::vector<std::string> wanted{
    "banned channel 2/team", "erased user ann",
    "replaced or revoked the stored token of user ben"};
  EXPECT_EQ(texts(), wanted);
}

TEST_F(later_changes_test, lists_the_ban_that_an_erasure_keeps) {
  namespace bits = command::channel_flags;
  add(command::flag_put{ann, bits::ban, true});
  add(command::flag_put{ann, bits::send_ban, true});
  add(start_of_erasure("ann", 5, {.keeps_removals = true}).front());
  add(command::channel_put{ann, 0});
  const std::vector<std::string> wanted{"banned user ann", "muted user ann",
                                        "erased user ann"};
  EXPECT_EQ(texts(), wanted);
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
  const std::vector<later_change> wanted{
    {change_kind::ban_ended_links, ann, 5}};
  EXPECT_EQ(all.listed(), wanted);
}

TEST_F(later_changes_test, no_user_lifts_a_sanction_of_the_back_end) {
  using namespace command;
  for (const auto& x : std::vector<any>{
         bar_put{team, "", "max", true}, bar_put{team, "ann", "max", false},
         group_silence{team, "ann", "eve", true},
         group_silence{team, "", "eve", true},
         group_silence{team, "ann", "eve", false},
         bar_put{team, "ann", "ben", true}, bar_put{team, "ann", "ben", false}})
    add(x);
  const std::vector<std::string> wanted{"barred user max from channel 2/team",
                                        "silenced user eve in channel 2/team"};
  EXPECT_EQ(texts(), wanted);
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
