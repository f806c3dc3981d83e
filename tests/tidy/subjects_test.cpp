#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

// A subject lives in messages/chat, storage/chat and actors/chat, and the
// machinery beside it knows no subject.

namespace jindou::tidy {
namespace {

constexpr std::size_t folder_files_max = 30;

/// Folders of machinery. Their files include no header of a subject.
constexpr std::array<std::string_view, 23> machinery{
  "messages/basics/",
  "messages/log/entries/",
  "messages/metrics/",
  "messages/peers/",
  "messages/raft/",
  "messages/scheduling/",
  "messages/system/",
  "messages/tables/",
  "messages/text/",
  "messages/tls/",
  "messages/wire/",
  "storage/offline/",
  "storage/snapshots/",
  "storage/sqlite/",
  "storage/state/checkpoints/",
  "storage/state/overlays/",
  "storage/backup/offsite/",
  "cluster/",
  "actors/basics/http_client/",
  "actors/basics/net/",
  "actors/buckets/",
  "actors/services/supervision/",
  "actors/sessions/rules/",
};

/// The commands, the table, the rules and the calls that all subjects share,
/// and the calls of WuKongIM v3.
constexpr std::array<std::string_view, 8> shared_declarations{
  "messages/log/commands/",
  "messages/tables/pending_change_row.hpp",
  "messages/tables/table_commands.hpp",
  "storage/state/applier/apply_progress",
  "storage/state/rules/apply_records",
  "storage/state/rules/apply_tables",
  "actors/http/api/node/",
  "actors/http/api/v3/",
};

bool is_below(const std::string& path, const auto& prefixes) {
  return std::ranges::any_of(prefixes,
                             [&](auto x) { return starts_with(path, x); });
}

bool declares_a_feature(const source& x) {
  return contains(x.text, "static constexpr traits declared{")
         || contains(x.text, ".id = feature_table(")
         || (starts_with(x.path, "storage/") && contains(x.path, "/apply_"))
         || ends_with(x.path, "_endpoints.cpp");
}

/// Says what is wrong with the place of a source of the product, or "".
std::string place_fault(const source& x) {
  if (!subject_of(x.path).empty())
    return "";
  if (declares_a_feature(x) && !is_below(x.path, shared_declarations))
    return "a command, a table, a rule or a call belongs to a subject";
  for (const auto& line : lines_of(x.text))
    if (is_below(x.path, machinery) && starts_with(line, "#include \"")
        && !subject_of(line).empty())
      return "machinery must include no subject";
  return "";
}

findings full_folders(const std::vector<source>& all) {
  std::map<std::string, std::size_t> files;
  for (const auto& x : all)
    if (!starts_with(x.path, "tests/"))
      ++files[x.path.substr(0, x.path.rfind('/'))];
  findings res;
  for (const auto& [folder, count] : files)
    if (count > folder_files_max)
      res.push_back(folder + ": a folder may have 30 files");
  return res;
}

TEST(subjects_test, keeps_each_subject_in_its_three_folders) {
  findings all;
  for (const auto& x : cpp_sources())
    if (const auto fault = place_fault(x);
        !fault.empty() && !starts_with(x.path, "tests/"))
      all.push_back(finding(x.path, 1, fault));
  EXPECT_TRUE(all.empty()) << joined(all);
}

TEST(subjects_test, finds_a_part_of_a_subject_elsewhere) {
  const std::string table = ".id = feature_table(7),\n";
  const std::string include = "#include \"messages/chat/polls/poll.hpp\"\n";
  EXPECT_NE(place_fault({"messages/tables/x.hpp", table}), "");
  EXPECT_NE(place_fault({"storage/state/rules/apply_polls.cpp", ""}), "");
  EXPECT_NE(place_fault({"actors/http/api/poll_endpoints.cpp", ""}), "");
  EXPECT_NE(place_fault({"storage/sqlite/x.cpp", include}), "");
  EXPECT_EQ(place_fault({"messages/chat/polls/x.hpp", table + include}), "");
  EXPECT_EQ(place_fault({"messages/catalog/x.hpp", include}), "");
}

TEST(subjects_test, describes_each_subject) {
  std::set<std::string> subjects;
  for (const auto& x : cpp_sources())
    if (!starts_with(x.path, "tests/") && !starts_with(x.path, "apps/"))
      subjects.insert(subject_of(x.path));
  subjects.erase("");
  ASSERT_FALSE(subjects.empty());
  for (const auto& x : subjects) {
    const auto readme = "actors/chat/" + x + "/README.md";
    EXPECT_FALSE(text_of(readme).empty()) << readme;
    EXPECT_TRUE(contains(text_of("ARCHITECTURE.md"), "(" + readme + ")"))
      << "the table of subjects lacks " << x;
  }
}

TEST(subjects_test, keeps_folders_small) {
  const auto all = full_folders(cpp_sources());
  EXPECT_TRUE(all.empty()) << joined(all);
}

TEST(subjects_test, finds_a_folder_that_is_too_full) {
  std::vector<source> all(folder_files_max, {"storage/log/x.cpp", ""});
  all.push_back({"storage/log/readers/x.cpp", ""});
  EXPECT_TRUE(full_folders(all).empty());
  all.push_back({"storage/log/y.hpp", ""});
  EXPECT_EQ(full_folders(all).size(), 1U);
}

} // namespace
} // namespace jindou::tidy
