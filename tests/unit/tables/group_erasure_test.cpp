#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/groups/group_removal.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/applier/queries/stored_ids.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <set>
#include <string>
#include <vector>

// Tests the erasure of groups, and the lists of stored groups and users.

namespace jindou::test {

namespace {

using id_list = std::vector<std::string>;

/// Returns a row of any table that has `channel` wherever it can name one.
keyed::row_values row_naming(const keyed::description& of,
                             const channel_key& channel) {
  keyed::row_values res;
  for (const auto& x : of.columns()) {
    if (x.holds == keyed::content::channel_id)
      res.back() = std::int64_t{channel.type};
    if (x.type == keyed::column_type::integer)
      res.emplace_back(std::int64_t{channel.id == "kept" ? 0 : 1});
    else
      res.emplace_back(channel.id);
  }
  return res;
}

struct group_erasure_test : testing::Test, erasure_world {
  group_erasure_test() {
    raise_level();
  }

  errc add(const channel_key& to, id_list uids) {
    return run(command::members_add{to, command::list::subscriber, false,
                                    std::move(uids)})
      .error;
  }

  command::applied say(const channel_key& to, const std::string& text,
                       const std::string& from = "ann") {
    command::append_message x;
    x.message_id = node.make.head().index;
    x.channel_type = to.type;
    x.channel_id = to.id;
    x.from_uid = from;
    x.client_msg_no = text;
    x.payload = text;
    return run(x);
  }

  /// Returns the number of rows that one round has deleted.
  std::size_t run_round(const id_list& ids, bool is_first) {
    node.save_to_tables();
    storage::scanned_store store{node.connect()};
    std::size_t res = 0;
    for (storage::group_removal walk{store, 1, ids, is_first}; walk.busy();) {
      const auto step = *walk.step();
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
      for (const auto& x : step.changes)
        EXPECT_EQ(run(x.commands.at(0)).error, errc::none);
      res += step.rows;
    }
    return res;
  }

  void erase_team(std::uint64_t generation = 1) {
    ASSERT_EQ(run(command::group_erase{team}).error, errc::none);
    run_round({team.id}, true);
    EXPECT_EQ(run_round({team.id}, false), 0U);
    ASSERT_EQ(run(command::group_erase_end{team, generation}).error,
              errc::none);
    node.state_checkpoint();
  }

  /// Returns the tables in which a row has the id of `channel`.
  std::set<std::string_view> tables_with(const channel_key& channel) {
    std::set<std::string_view> res;
    for (const auto* of : keyed::all_feature_tables()) {
      const auto rows = *node.replica().rows().values({of}, SIZE_MAX);
      for (const auto& row : rows)
        if (std::ranges::count(row, keyed::value{channel.id}) > 0)
          res.insert(of->name);
    }
    return res;
  }

  std::vector<erasure_job> jobs() {
    const auto all = *storage::control_values_with(node.replica().rows(),
                                                   group_erasure_prefix);
    std::vector<named_value> values;
    values.reserve(all.size());
    for (const auto& [name, value] : all)
      values.push_back({1, name, value});
    return erasure_jobs_in(values, group_erasure_prefix);
  }

  id_list listed(const channel_key& of, std::size_t page_size = 100) {
    id_list res;
    std::set<channel_key> some;
    do {
      storage::stored_ids page{of, some.empty() ? "" : some.rbegin()->id,
                               page_size};
      EXPECT_TRUE(page.add(node.replica()));
      some = page.candidates();
      for (const auto& x : some)
        if (page.is_certain(x)
            || *storage::stored_ids::has_data(node.replica(), x))
          res.push_back(x.id);
    } while (some.size() == page_size);
    return res;
  }

  const channel_key team{channel_type::group, "team"};
  const channel_key commands{channel_type::group, "team____cmd"};
  const channel_key kept{channel_type::group, "kept"};
};

} // namespace

TEST_F(group_erasure_test, deletes_the_rows_of_every_table_that_names_it) {
  std::set<std::string_view> filled;
  for (const auto* of : keyed::all_feature_tables())
    if (of->has(keyed::content::channel_id)) {
      filled.insert(of->name);
      for (const auto& channel : {team, kept})
        node.replica().rows().put_values(*of, row_naming(*of, channel));
    }
  ASSERT_EQ(tables_with(team), filled);
  erase_team();
  EXPECT_EQ(tables_with(team),
            (std::set<std::string_view>{"channel_change", "erased_group",
                                        "group_version", "pin_state",
                                        "reaction_state"}));
  EXPECT_EQ(tables_with(kept), filled);
}

// A table that knows a channel only by a hash or a number needs its own code in
// `group_removal`. So each new table without a channel's id must be named here.
TEST_F(group_erasure_test, knows_every_table_without_the_id_of_a_channel) {
  const std::set<std::string_view> known{
    // The holds of files are revoked, and the uses end with their messages.
    "file_hold", "file_use", "file_due", "unheld_uses",
    // It loses the note, with the parts of its report.
    "filed_report",
    // These have nothing of a group.
    "file_totals", "daily_uploads", "last_seen", "privacy", "new_contact",
    "invitation_rule", "report", "report_list", "daily_reports", "kept_subject",
    "push_registration", "push_owner", "push_changes", "push_options",
    "device_token", "revoked_device", "push_device", "test_memo"};
  for (const auto* of : keyed::all_feature_tables())
    EXPECT_NE(of->has(keyed::content::channel_id), known.contains(of->name))
      << of->name;
}

TEST_F(group_erasure_test, keeps_only_numbers_of_a_group) {
  for (const auto* of : keyed::all_feature_tables())
    for (const auto& x : of->columns().subspan(of->owner_columns()))
      EXPECT_TRUE(!of->outlives_group || x.type == keyed::column_type::integer)
        << of->name;
}

TEST_F(group_erasure_test, erases_the_bytes_of_all_that_it_deletes) {
  add(team, {"<member>"});
  run(command::conversations_open{team, 0, 0, {"<member>", "<former>"}});
  run(command::conversations_drop{team, {"<former>"}});
  run(command::settings_put{"<former>", team, true, {}, "<draft>"});
  run(command::profile_put{team, {}, {"<name>"}});
  run(command::control_put{policy_name(team), "<policy>"});
  run(command::control_put{
    "stream/1",
    R"({"channel_id":"team","channel_type":2,"from_uid":"<bot>"})"});
  for (int i = 0; i < 300; ++i) {
    say(team, "<text " + std::to_string(i), "sender" + std::to_string(i));
    if (i == 200)
      node.compact();
  }
  say(commands, "<command>");
  say(kept, "<kept>");
  erase_team();
  EXPECT_EQ(count("revision"), 301) << "tombstones wait for no webhook";
  erase();
  for (const auto* text : {"<member>", "<former>", "<draft>", "<name>",
                           "<policy>", "<bot>", "<text", "<command>"})
    EXPECT_FALSE(files_hold(text)) << text;
  EXPECT_TRUE(files_hold("<kept>"));
  EXPECT_EQ(count("sender"), 1);
}

TEST_F(group_erasure_test, erases_log_entries_that_have_left_no_row) {
  run(command::conversations_drop{team, {"<denied>"}});
  run_round({team.id}, true);
  erase();
  EXPECT_FALSE(files_hold("<denied>"));
}

TEST_F(group_erasure_test, overwrites_the_senders_in_the_journal_at_once) {
  for (int i = 0; i < 500; ++i)
    say(team, std::to_string(i),
        "<sender " + std::to_string(i) + std::string(50, '.'));
  node.state_checkpoint();
  EXPECT_FALSE(node.replica().fold().must_erase());
  erase_team();
  EXPECT_TRUE(node.replica().fold().must_erase());
  ASSERT_EQ(node.open(), "");
  EXPECT_TRUE(node.replica().fold().must_erase());
  erase();
  EXPECT_FALSE(node.replica().fold().must_erase());
  EXPECT_FALSE(files_hold("<sender "));
}

TEST_F(group_erasure_test, changes_few_rows_in_its_first_step) {
  for (int part = 0; part < 20; ++part) {
    id_list uids;
    for (int i = 0; i < 100; ++i)
      uids.push_back("u" + std::to_string((part * 100) + i));
    say(team, std::to_string(part));
    add(team, uids);
  }
  node.state_checkpoint();
  run(command::group_erase{team});
  EXPECT_LT(node.replica().open_rows(), 20U);
  const auto facts = *storage::member_facts_of(node.replica(), team, "u7");
  EXPECT_FALSE(facts.subscribed);
  EXPECT_EQ(facts.member_count, 0U);
}

TEST_F(group_erasure_test, rejects_writes_until_its_own_job_ends_the_hiding) {
  add(team, {"ann"});
  run(command::group_erase{team});
  EXPECT_TRUE(run(command::group_erase{team}).duplicate);
  ASSERT_EQ(jobs().size(), 1U);
  EXPECT_EQ(jobs()[0].uid, "team");
  EXPECT_EQ(run(command::group_erase_end{team, 2}).error, errc::not_found);
  EXPECT_EQ(add(team, {"ann"}), errc::group_erasing);
  EXPECT_EQ(say(team, "late").error, errc::group_erasing);
  EXPECT_EQ(run(command::channel_put{team}).error, errc::group_erasing);
  EXPECT_EQ(run(command::profile_put{team, {}, {"Team"}}).error,
            errc::group_erasing);
  EXPECT_EQ(add(kept, {"ann"}), errc::none);

  EXPECT_EQ(run(command::group_erase_end{team, jobs()[0].started}).error,
            errc::none);
  EXPECT_FALSE(jobs().at(0).is_hiding() || jobs().at(0).is_leftover());
  EXPECT_EQ(add(team, {"ben"}), errc::none);
  EXPECT_EQ(run(command::group_erase_end{team, 1}).error, errc::not_found);
  EXPECT_EQ(storage::member_facts_of(node.replica(), team, {})->member_count,
            1U);
}

TEST_F(group_erasure_test, continues_the_numbers_and_forgets_duplicates) {
  for (std::uint64_t generation = 1; generation <= 2; ++generation) {
    run(command::channel_put{team, command::channel_flags::ban});
    for (const auto& to : {team, commands}) {
      const auto first = say(to, "same");
      EXPECT_FALSE(first.duplicate);
      EXPECT_EQ(first.seq, generation);
      EXPECT_TRUE(say(to, "same").duplicate);
    }
    erase_team(generation);
    EXPECT_EQ(*storage::generation_of(node.replica(), team), generation);
    EXPECT_EQ(storage::member_facts_of(node.replica(), team, {})->flags,
              command::channel_flags::was_erased);
  }
}

TEST_F(group_erasure_test, makes_the_devices_of_all_members_load_their_lists) {
  run(command::conversations_open{team, 0, 0, {"ann", "ben"}});
  run(command::conversations_open{kept, 0, 0, {"cem"}});
  run(command::conversations_drop{team, {"ben"}});
  const auto before = node.replica().mark().applied;
  std::vector<chat_change> changes;
  node.replica().reported_changes = &changes;
  erase_team();
  for (const std::string uid : {"ann", "ben", "cem"}) {
    const fetch_left_chats query{uid, before, {}};
    EXPECT_EQ(storage::view_of(query, node.replica())->complete, uid == "cem");
    const chat_change notice{chat_change::kind::listing, team, uid};
    EXPECT_EQ(std::ranges::count(changes, notice), uid == "cem" ? 0 : 1);
  }
}

TEST_F(group_erasure_test, revokes_its_holds_and_leaves_a_forwarded_copy) {
  const auto key = as_managed_key(
    new_file_key("ann", team, "", as_bytes("0123456789abcdef")));
  for (const auto& holder :
       {keyed::file_holder::of_chat(team), keyed::file_holder::of_profile(team),
        keyed::file_holder::of_chat(kept)})
    run(command::hold_put{{key, holder}, 5, {}, false});
  run(command::profile_put{team, {}, {"Team", key}});
  const std::string report(keyed::report_id_bytes, '1');
  run(command::hold_put{{key, {keyed::holder_kind::report, report}}, 5});
  run(command::report_put{.id = report,
                          .reporter = "ben",
                          .parts = {{.channel = team},
                                    {.place = keyed::report_place::message,
                                     .file_keys = key + ' '}}});
  erase_team();
  EXPECT_EQ(count("file_hold WHERE revoked = 2 AND phase = 2"), 3);
  EXPECT_EQ(count("file_hold WHERE revoked = 0"), 1);
  EXPECT_EQ(count("report_part"), 0);
}

TEST_F(group_erasure_test, erases_the_notes_and_the_creator_in_its_reports) {
  using keyed::report_place;
  const auto report
    = [this](char digit, const channel_key& chat, const channel_key& target) {
        const std::string id(keyed::report_id_bytes, digit);
        command::report_file x{{.id = id,
                                .reporter = "ben",
                                .note = "<note " + chat.id,
                                .parts = {{report_place::chat, {}, chat},
                                          {report_place::target, {}, target}}},
                               1};
        if (chat == target)
          x.copies.push_back({{report_place::target, "<creator " + chat.id}});
        EXPECT_EQ(run(x).error, errc::none);
        run(command::report_close{id, 0, "<verdict " + chat.id});
      };
  report('1', team, team);
  report('2', team, {channel_type::person, "eve"});
  report('3', kept, kept);
  erase_team();
  erase();
  for (const std::string text : {"<note ", "<verdict ", "<creator "}) {
    EXPECT_FALSE(files_hold(text + team.id)) << text;
    EXPECT_TRUE(files_hold(text + kept.id)) << text;
  }
  EXPECT_EQ(count("filed_report WHERE uid = 'ben' AND reason != ''"), 3);
}

TEST_F(group_erasure_test, lists_the_groups_that_have_data) {
  add(team, {"ann"});
  say(commands, "command");
  say({2, "team-2"}, "only a message");
  run(command::profile_put{{2, "team-3"}, {}, {"Only a name"}});
  add({2, "tea"}, {"ann"});
  add({channel_type::live, "team-4"}, {"ann"});
  EXPECT_EQ(listed(team), (id_list{"team", "team-2", "team-3"}));
  erase_team();
  EXPECT_EQ(listed(team, 1), (id_list{"team-2", "team-3"}));
  say(team, "again");
  EXPECT_EQ(listed(team, 2), (id_list{"team", "team-2", "team-3"}));
}

TEST_F(group_erasure_test, lists_the_users_that_have_data) {
  run(command::user_put{"a:token", {}});
  run(keyed::put_row(keyed::last_seen_row{"a:jwt"}));
  run(command::profile_put{{1, "a:named"}, {}, {"Name"}});
  run(command::channel_put{{1, "a:banned"}, command::channel_flags::ban});
  run(command::channel_put{{1, "a:erased"}, 0});
  run(command::members_add{{1, "a:lists"}, command::list::deny, false, {"x"}});
  for (int i = 0; i < 9; ++i) {
    const auto name = std::to_string(i);
    run(command::conversations_open{{2, name}, 0, 0, {"a:in", "a:in2", "b:x"}});
    say({1, "a:erased@" + name}, "hello");
  }
  run(command::conversations_open{team, 0, 0, {"a:former"}});
  run(command::conversations_drop{team, {"a:former"}});
  const id_list all{"a:banned", "a:former", "a:in",    "a:in2",
                    "a:jwt",    "a:lists",  "a:named", "a:token"};
  for (const std::size_t page_size : {100, 3, 1}) {
    EXPECT_EQ(listed({1, "a:"}, page_size), all);
    node.state_checkpoint();
  }
}

} // namespace jindou::test
