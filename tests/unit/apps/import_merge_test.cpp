#include "apps/move/file/merge/group_changes.hpp"
#include "apps/move/file/merge/import_run.hpp"
#include "apps/move/file/merge/reader_writer.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace jindou::moving {
namespace {

TEST(import_merge_test, writes_only_what_the_file_alone_has_changed) {
  const fact last{1, 10, 10};
  EXPECT_EQ(step_of(last, 11, 10), merge_step::write);
  EXPECT_EQ(step_of(last, 0, 10), merge_step::write);
  EXPECT_EQ(step_of({}, 10, 0), merge_step::write);
  EXPECT_EQ(step_of(last, 10, 0), merge_step::yield);
  EXPECT_EQ(step_of(last, 11, 12), merge_step::yield);
  EXPECT_EQ(step_of({}, 0, 12), merge_step::yield);
  EXPECT_EQ(step_of(last, 11, 11), merge_step::none);
  EXPECT_EQ(step_of({1, 10, 20}, 10, 20), merge_step::none);
  EXPECT_EQ(step_of(last, 10, std::nullopt), merge_step::pass_over);
  EXPECT_EQ(step_of(last, 11, std::nullopt), merge_step::write);
}

TEST(import_merge_test, a_position_can_name_a_message_that_the_file_lacks) {
  const std::vector<message_place> on_node{{1'000, 1}, {2'000, 2}, {2'000, 3}};
  std::vector<std::uint64_t> times;
  for (const auto& x : joined_places({{2'500, 2}, {4'000, 4}}, on_node))
    times.push_back(x.time);
  EXPECT_EQ(times, (std::vector<std::uint64_t>{1'000, 2'500, 2'500, 4'000}));
}

TEST(import_merge_test, a_record_keeps_its_newest_facts_after_a_torn_write) {
  const auto folder = std::filesystem::temp_directory_path()
                      / ("jindou-record-" + std::to_string(getpid()));
  const auto path = folder / "record";
  for (const auto value : {1U, 2U}) {
    import_record record;
    record.open(path);
    record.put({7, value, value});
    record.put({value, 3, 4});
    record.flush();
    std::ofstream{path, std::ios::app} << "torn";
  }
  import_record record;
  record.open(path);
  EXPECT_EQ(record.find(7), (fact{7, 2, 2}));
  EXPECT_EQ(record.find(1), (fact{1, 3, 4}));
  EXPECT_EQ(record.find(3), std::nullopt);
  EXPECT_FALSE(record.first_error());
  std::filesystem::remove_all(folder);
}

TEST(import_merge_test, files_come_only_over_https_from_the_listed_hosts) {
  const auto sources = *file_sources::parse("files.example.com:8443", "");
  EXPECT_EQ(sources.url_of("https://EU.stream-io-cdn.com/a b?x=1#top"),
            "https://eu.stream-io-cdn.com:443/a%20b?x=1");
  EXPECT_TRUE(sources.url_of("https://files.example.com:8443/a"));
  for (const auto* address :
       {"http://eu.stream-io-cdn.com/a", "https://files.example.com/a",
        "https://eu.stream-io-cdn.com.example.com/a",
        "https://otherstream-io-cdn.com/a",
        "https://eu.stream-io-cdn.com@example.com/a",
        "https://example.com#.stream-io-cdn.com/a",
        "https://example.com\\.stream-io-cdn.com/a", ""})
    EXPECT_EQ(sources.url_of(address), std::nullopt) << address;
  EXPECT_FALSE(file_sources::parse("https://example.com/", ""));
  EXPECT_FALSE(file_sources::parse("", "example.com"));
}

TEST(import_merge_test, a_user_who_came_back_after_an_erasure_stays_a_member) {
  const auto folder = std::filesystem::temp_directory_path()
                      / ("jindou-returned-" + std::to_string(getpid()));
  {
    const auto yes = hash_of_value(value_of_flag(true));
    import_record first;
    first.open(folder / "record");
    first.put({fact_key({"source", "member", "zoe"}), yes, yes});
  }
  report log;
  import_tally tally;
  item_stage stage;
  import_record record;
  record.open(folder / "record");
  import_ledger ledger{record, tally, log};
  move_options options;
  options.only_checks = true;
  node_link node{options, ledger, log};
  file_copier files{{}, node, ledger, tally, log};
  import_run run{stage, tally, log, record, ledger, node, files, {}};
  const chat_plan chat{{"source"}, {channel_type::group, "club"}};
  const listed_members nobody{{}, true};
  channel_on_node found;
  found.lists = json::parse(R"({"exists":1,"subscribers":["zoe"]})");
  EXPECT_EQ(changes_of_group(run, chat, nobody, found).size(), 1U);
  stage.mark(stage_key(stage_kind::user, {"zoe"}), stage_mark::is_erased);
  EXPECT_TRUE(changes_of_group(run, chat, nobody, found).empty());
  std::filesystem::remove_all(folder);
}

TEST(import_merge_test, a_group_gets_no_more_silences_and_roles_than_it_takes) {
  report log;
  import_tally tally;
  item_stage stage;
  import_record record;
  import_ledger ledger{record, tally, log};
  move_options options;
  options.only_checks = true;
  node_link node{options, ledger, log};
  file_copier files{{}, node, ledger, tally, log};
  import_run run{stage, tally, log, record, ledger, node, files, {}};
  listed_members members{{}, true};
  for (auto i = 0; i < 1'200; ++i)
    members.all.push_back({std::to_string(i), true, true});
  const auto all = changes_of_group(
    run, {{"source"}, {channel_type::group, "large"}}, members, {});
  EXPECT_EQ(std::ranges::count(all, "/channel/silence", &node_request::path),
            1'000);
  EXPECT_EQ(json::parse(all.front().body)["admins"].size(), 100U);
  EXPECT_EQ(json::parse(all.back().body)["uids"].size(), 200U);
}

} // namespace
} // namespace jindou::moving
