#include "apps/move/report.hpp"
#include "apps/move/rules.hpp"
#include "apps/move/storable.hpp"
#include "apps/move/v2/log_entries.hpp"
#include "apps/move/v2/state_file.hpp"
#include "messages/chat/imports/imported.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <fstream>
#include <sstream>

namespace jindou::moving {
namespace {

namespace bits = command::channel_flags;

channel_key group(std::string id) {
  return {channel_type::group, std::move(id)};
}

/// Applies the log that a real v2 wrote for one call of each kind.
void apply_recorded_log(old_state& to) {
  std::ifstream in{test::in_source("tests/golden/v2-move/slot-log.json")};
  for (const auto& x : json::parse(in)) {
    const auto content = json::parse(text_in(x, "data"));
    EXPECT_TRUE(is_understood(text_in(x, "cmd"), content)) << x;
    EXPECT_FALSE(is_understood(text_in(x, "cmd"), json{})) << x;
    EXPECT_FALSE(is_understood("CMDUnknown[99]", content)) << x;
    apply_entry(text_in(x, "cmd"), content, to);
  }
}

old_state recorded_state() {
  old_state res;
  apply_recorded_log(res);
  return res;
}

TEST(move_test, the_log_of_v2_gives_tokens_flags_and_lists) {
  auto x = recorded_state();
  EXPECT_EQ(x.users["ann"].devices[0], (old_device{"t-ann", 1}));
  EXPECT_EQ(x.users["ann"].devices[1], (old_device{"new", 0}));
  EXPECT_EQ(x.users["ben"].devices[0], (old_device{"", 1}));
  EXPECT_EQ(x.users["ann"].deletions[group("team/sales")], 2U);
  EXPECT_EQ(x.channel({1, "ben"}).flags, bits::exists | bits::send_ban);
  EXPECT_EQ(x.channel(group("old")).flags, bits::exists | bits::disband);
  EXPECT_EQ(json(x.channel(group("old")).lists).dump(), "[[],[],[]]");
  EXPECT_EQ(json(x.channel(group("team/sales")).lists).dump(),
            R"([["ann","ben","cy"],["cy"],["ann"]])");
  EXPECT_EQ(x.receivers_of(group("team/sales____cmd")),
            (uid_set{"ann", "ben", "cy", "dan"}));
  EXPECT_EQ(x.used[group("team/sales")].leader, 1U);
  EXPECT_EQ(x.used[group("team/sales")].changed_streams, uid_set{"s1"});
}

TEST(move_test, applying_the_log_to_a_newer_state_changes_nothing) {
  auto x = recorded_state();
  apply_recorded_log(x);
  EXPECT_TRUE(x == recorded_state());
}

TEST(move_test, chats_in_the_memory_of_v2_are_read_again_when_they_can_change) {
  const channel_key chat{channel_type::person, "a@b"};
  old_state x;
  const auto b_is_stale
    = [&] { return std::exchange(x.users["b"].stale, false); };
  b_is_stale();
  x.raise_last_seq(chat, 1);
  EXPECT_TRUE(b_is_stale());
  x.raise_last_seq(chat, 2);
  EXPECT_FALSE(b_is_stale());
  apply_entry("CMDAddOrUpdateConversationsBatchIfNotExist",
              R"([{"uid":"a","channel_id":"a@b","channel_type":1}])"_json, x);
  EXPECT_TRUE(b_is_stale());
}

TEST(move_test, the_state_file_is_read_completely_or_not_at_all) {
  auto x = recorded_state();
  x.log = {{0, ""}, {39, "1/1"}};
  x.used[group("old")] = {3, 2, UINT64_MAX, {"n"}, true};
  x.users["ann"].conversations[group("old")] = {1, 2, true, false};
  std::stringstream file;
  write_state(x, file);
  const auto text = file.str();
  EXPECT_TRUE(read_state(file) == x);
  for (std::size_t i = 0; i + 1 < text.size(); i += 7) {
    auto changed = text;
    changed[i] ^= 1;
    for (const auto& bad : {changed, text.substr(0, i)}) {
      std::istringstream in{bad};
      EXPECT_TRUE(read_state(in) == old_state{}) << i;
    }
  }
}

/// Returns where a chat with 9 messages is deleted. v2 shows the messages from
/// `oldest` on, or none for 0, and was asked for 3.
message_seq deleted_at(bool listed, message_seq oldest, message_seq logged) {
  const auto key = group("g");
  old_user user;
  user.conversations[key] = {0, 0, true, listed};
  user.deletions[key] = logged;
  auto chats = json::array();
  if (oldest > 0)
    chats.push_back(json_of(key));
  for (message_seq seq = 9; oldest > 0 && seq >= oldest; --seq)
    chats[0]["recents"].push_back({{"message_seq", seq}});
  find_deleted("u", user, {chats, 3}, {{key, {9, 1, 0, {}}}});
  return user.conversations[key].deleted_at;
}

TEST(move_test, the_log_decides_a_deletion_only_where_the_response_does_not) {
  EXPECT_EQ(deleted_at(true, 0, 0), 9U);
  EXPECT_EQ(deleted_at(true, 8, 2), 7U);
  EXPECT_EQ(deleted_at(true, 7, 2), 2U);
  EXPECT_EQ(deleted_at(true, 7, 9), 0U);
  EXPECT_EQ(deleted_at(false, 0, 0), 0U);
  EXPECT_EQ(deleted_at(false, 0, 4), 4U);
}

TEST(move_test, only_receivers_without_a_stored_conversation_are_asked) {
  auto x = recorded_state();
  const auto commands = group("team/sales____cmd");
  x.log.resize(1);
  x.used[commands].last_seq = 1;
  x.used[{channel_type::agent, "ann@bot____cmd"}].last_seq = 1;
  x.discover();
  for (const auto* uid : {"ann", "ben"})
    x.users[uid].conversations[commands].stored = true;
  EXPECT_EQ(users_with_unstored_commands(x),
            (uid_set{"ann", "bot", "cy", "dan"}));
  x.log.clear();
  EXPECT_EQ(users_with_unstored_commands(x).size(), x.users.size());
}

TEST(move_test, the_largest_storable_message_is_not_skipped) {
  const auto message = [](std::size_t payload_bytes) {
    std::string coded((payload_bytes * 4 + 2) / 3, 'A');
    coded.resize((coded.size() + 3) / 4 * 4, '=');
    return json{{"from_uid", "u"}, {"payload", coded}};
  };
  EXPECT_EQ(why_unstorable(group("g"), message(imported_message_bytes_max - 2)),
            "");
  EXPECT_NE(why_unstorable(group("g"), message(imported_message_bytes_max - 1)),
            "");
}

TEST(move_test, only_the_unstorable_names_are_removed_and_no_token_is_saved) {
  const std::string longest(limits::name_bytes_max, 'x');
  old_state x;
  x.users["tab\t"].devices[0] = {"secret", 0};
  x.users[longest].conversations[{1, longest + "@" + longest}];
  x.users[longest].conversations[group(longest + "x")];
  x.channel(group("g")).lists[0] = {longest, longest + "x", longest + "y"};
  x.channel(group("g____cmd")).flags = bits::exists | bits::ban;
  uid_set names;
  remove_unstorable(x, [&](auto& name, auto&, const json& item) {
    names.insert(name);
    EXPECT_EQ(item.dump().find("secret"), std::string::npos);
  });
  EXPECT_EQ(names.size(), 5U);
  EXPECT_EQ(x.users[longest].conversations.size(), 1U);
  EXPECT_EQ(x.channel(group("g")).lists[0], uid_set{longest});
}

TEST(move_test, only_chats_that_v2_would_have_created_count_as_lost) {
  old_state x;
  for (const auto* id : {"ann@ben", "ann@notice", "ann@cy"})
    x.used[{channel_type::person, id}].last_seq = 1;
  x.discover();
  auto& chats = x.users["ann"].conversations;
  chats[{channel_type::person, "ann@cy"}].stored = true;
  remove_omitted_chats(x, {"notice"}, false);
  EXPECT_EQ(chats.size(), 2U);
  EXPECT_TRUE(x.users["notice"].conversations.empty());
  remove_omitted_chats(x, {}, true);
  ASSERT_EQ(chats.size(), 1U);
  EXPECT_EQ(chats.begin()->first.id, "ann@cy");
}

TEST(move_test, knows_the_versions_of_v2) {
  EXPECT_EQ(support_of("v2.2.5-20260422"), version_support::full);
  EXPECT_EQ(support_of("2.2.1"), version_support::earlier);
  for (const auto* x : {"v2.2.0-20250426", "v2.1.5", "v2.2.10", "v3.0.0"})
    EXPECT_EQ(support_of(x), version_support::none) << x;
  for (const auto* x : {"", "dev", "v2.2", "20260422"})
    EXPECT_EQ(support_of(x), version_support::unknown) << x;
}

TEST(move_test, equal_notes_share_a_line) {
  report x;
  x.note_about("lost {}", "a");
  EXPECT_TRUE(x.text().ends_with("\nnote: lost a\n"));
  x.note_about("lost {}", "b");
  EXPECT_TRUE(x.text().ends_with("\nnote: lost a. 2 such cases, also: b\n"));
  EXPECT_FALSE(x.is_long());
  for (const auto* item : {"c", "d", "e", "f", "g"})
    x.note_about("lost {}", item);
  EXPECT_TRUE(x.text().ends_with("7 such cases, also: b; c; d; e; f; ...\n"));
  EXPECT_TRUE(x.is_long());
  EXPECT_TRUE(x.text(report::whole).ends_with("lost f\nnote: lost g\n"));
}

TEST(move_test, a_uid_with_outer_space_is_not_put_into_a_query) {
  EXPECT_TRUE(has_outer_space("ann "));
  EXPECT_TRUE(has_outer_space("\u3000ann"));
  EXPECT_FALSE(has_outer_space("ann ben"));
}

} // namespace
} // namespace jindou::moving
