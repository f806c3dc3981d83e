#include "actors/pools/channel/members/list_effects.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

using namespace jindou;
using namespace jindou::actors;

namespace {

using uids = std::vector<std::string>;
using command::list;

const channel_key g{channel_type::group, "g"};

group_id group_of(std::string_view uid) {
  return uid.size() % 2 == 0 ? 1 : 2;
}

/// Returns the conversation changes that the commands cause, as text.
std::vector<std::string> effects(const channel_key& channel,
                                 std::vector<command::any> commands,
                                 const uids& muted = {}) {
  std::vector<std::string> out;
  for (auto& x : effects_of(channel, commands, 7, group_of, muted))
    for (auto& one : x.commands) {
      std::string text = std::to_string(x.group);
      auto name = [&text](const uids& all) {
        for (auto& uid : all)
          text += ' ' + uid;
      };
      if (auto* open = std::get_if<command::conversations_open>(&one)) {
        EXPECT_EQ(open->channel, channel);
        text += " open at " + std::to_string(open->read_to);
        name(open->uids);
      } else if (auto* drop = std::get_if<command::conversations_drop>(&one)) {
        EXPECT_EQ(drop->channel, channel);
        text += " drop";
        name(drop->uids);
      } else {
        auto& put = std::get<command::conversation_put>(one);
        text += " put " + put.uid + ' ' + put.channel.id;
      }
      out.push_back(std::move(text));
    }
  return out;
}

using texts = std::vector<std::string>;

} // namespace

TEST(list_effects_test, creates_and_drops_conversations_of_subscribers) {
  EXPECT_EQ(
    effects(g, {command::channel_put{g, 0, true},
                command::members_add{g, list::subscriber, true, {"a", "bb"}},
                command::members_add{g, list::subscriber, false, {"c"}}}),
    (texts{"2 open at 7 a c", "1 open at 7 bb"}));
  EXPECT_EQ(
    effects(g, {command::members_remove{g, list::subscriber, {"a", "bb"}}}),
    (texts{"2 drop a", "1 drop bb"}));
  EXPECT_EQ(effects(g, {command::members_clear{g, list::subscriber}}), texts{});
}

TEST(list_effects_test, deny_list_drops_and_restores_conversations) {
  EXPECT_EQ(effects(g, {command::members_add{g, list::deny, true, {"a"}}}),
            texts{"2 drop a"});
  EXPECT_EQ(effects(g, {command::members_remove{g, list::deny, {"a"}}}),
            texts{"2 open at 0 a"});
  EXPECT_EQ(effects(g, {command::members_add{g, list::allow, false, {"a"}}}),
            texts{});
}

TEST(list_effects_test, a_replaced_deny_list_restored_no_conversations) {
  const std::vector<command::any> clear{command::members_clear{g, list::deny}};
  EXPECT_TRUE(replaces_deny_list(g, clear));
  EXPECT_FALSE(replaces_deny_list({channel_type::person, "u"}, clear));
  EXPECT_EQ(effects(g, clear, {"a", "c"}), texts{"2 open at 0 a c"});
  EXPECT_EQ(
    effects(g, {command::members_add{g, list::deny, true, {"a"}}}, {"a", "c"}),
    (texts{"2 open at 0 c", "2 drop a"}));
}

TEST(list_effects_test, allow_list_of_a_person_creates_conversations) {
  channel_key owner{channel_type::person, "u"};
  auto allow = [&](bool reset, uids who) {
    return command::members_add{owner, list::allow, reset, std::move(who)};
  };
  EXPECT_EQ(effects(owner, {allow(false, {"u", "vv"})}),
            texts{"1 put vv " + person_channel_id("u", "vv")});
  EXPECT_EQ(effects(owner, {allow(true, {"a"}), allow(false, {"b"})}), texts{})
    << "a list that is set, in two parts";
  EXPECT_EQ(
    effects(owner, {command::members_add{owner, list::deny, false, {"a"}},
                    command::members_remove{owner, list::deny, {"a"}}}),
    texts{});
}

TEST(list_effects_test, live_channels_have_no_conversations) {
  channel_key live{channel_type::live, "l"};
  std::vector<command::any> join{
    command::members_add{live, list::subscriber, false, {"a"}}};
  EXPECT_EQ(effects(live, join), texts{});
  EXPECT_FALSE(has_new_members(live, join));
  EXPECT_TRUE(has_new_members(g, join));
  EXPECT_FALSE(has_new_members(g, {}));
}

TEST(list_effects_test, splits_changes_for_many_users) {
  uids many;
  for (int i = 0; i < 1'000; ++i)
    many.push_back("u" + std::to_string(1'000 + i));
  channel_key owner{channel_type::person, "o"};
  for (auto& channel : {g, owner}) {
    auto which = channel == g ? list::subscriber : list::allow;
    auto all = effects_of(channel,
                          std::vector<command::any>{
                            command::members_add{channel, which, false, many}},
                          0, group_of);
    ASSERT_EQ(all.size(), 4u);
    for (auto& x : all)
      EXPECT_LE(x.commands.size(), limits::uids_per_command_max);
  }
}
