#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <regex>

// An option that nobody reads is a promise nobody keeps.

namespace jindou::tidy {
namespace {

std::string row_at(const std::string& table, std::ptrdiff_t position) {
  auto at = static_cast<std::size_t>(position);
  return table.substr(at, table.find("JINDOU_", at) - at);
}

/// Returns `section.member` of every option of the table whose row has `word`.
std::vector<std::string> members(const std::string& table,
                                 std::string_view word = "") {
  std::vector<std::string> found;
  const std::regex row{R"(\n *JINDOU_(?:SECTION\((\w+)|OPTION\(\S+ (\w+)))"};
  std::string section;
  for (std::sregex_iterator i{table.begin(), table.end(), row}, end; i != end;
       ++i)
    if ((*i)[1].matched)
      section = (*i)[1];
    else if (contains(row_at(table, i->position(2)), word))
      found.push_back(section + "." + (*i)[2].str());
  return found;
}

/// Says whether the name of a member is the only one of its kind: such may be
/// read through another name of their section.
bool is_unique(const std::string& member, const std::vector<std::string>& all) {
  auto name = member.substr(member.find('.'));
  return std::count_if(all.begin(), all.end(),
                       [&name](auto& x) { return ends_with(x, name); })
         == 1;
}

/// Says whether some text reads the member.
bool is_read(const std::string& member, const std::string& text,
             bool by_any_name) {
  auto wanted = by_any_name ? member.substr(member.find('.')) : member;
  auto in_name = [&text](std::size_t i) {
    return i < text.size()
           && (std::isalnum(static_cast<unsigned char>(text[i])) != 0
               || text[i] == '_');
  };
  for (auto at = text.find(wanted); at != text.npos;
       at = text.find(wanted, at + 1))
    if (!in_name(at + wanted.size()) && (by_any_name || !in_name(at - 1)))
      return true;
  return false;
}

/// What the rooms, the CAF settings and the logging say, in one text.
std::string readers() {
  std::string all = text_of("configs/src/node_config.cpp");
  all += text_of("configs/src/logging/logging.cpp");
  all += text_of("configs/src/resources.cpp");
  for (auto& x : all_texts())
    if (ends_with(x.path, "pp")
        && (starts_with(x.path, "apps/node/") || starts_with(x.path, "actors/")
            || starts_with(x.path, "storage/")
            || x.path == "messages/chat/files/file_status.cpp"
            || x.path == "messages/dialects.hpp"
            || x.path == "messages/log/state/duplicate_window.cpp"
            || x.path == "messages/chat/history/retention.cpp"
            || x.path == "messages/policy/send_rights.cpp"
            || x.path == "messages/chat/users/exempt_users.hpp"
            || x.path == "messages/policy/tenants.cpp"
            || starts_with(x.path, "cluster/")))
      all += x.text;
  return all;
}

TEST(options_test, finds_the_members_of_the_table) {
  auto found = members("\nJINDOU_SECTION(node,\n  JINDOU_OPTION(int, id, 1,");
  ASSERT_EQ(found.size(), 1u);
  EXPECT_EQ(found[0], "node.id");
  EXPECT_GT(members(text_of("messages/options.def")).size(), 50u);
}

TEST(options_test, tells_a_member_that_is_read_from_one_that_is_not) {
  auto member = "user.queue_max";
  EXPECT_TRUE(is_read(member, "f(chosen.user.queue_max);", false));
  EXPECT_FALSE(is_read(member, "f(chosen.user.queue_max2);", false));
  EXPECT_FALSE(is_read(member, "f(chosen.pusher.queue_max);", false));
  EXPECT_TRUE(is_read(member, "f(from.queue_max);", true));
  EXPECT_FALSE(is_read(member, "auto queue_max = 1;", true));
  EXPECT_TRUE(is_unique("a.x", {"a.x", "b.y"}));
  EXPECT_FALSE(is_unique("a.x", {"a.x", "b.x"}));
}

TEST(options_test, reads_every_option_somewhere) {
  auto text = readers();
  auto all = members(text_of("messages/options.def"));
  findings unread;
  for (auto& member : all)
    if (!is_read(member, text, is_unique(member, all)))
      unread.push_back(member);
  EXPECT_TRUE(unread.empty()) << joined(unread);
}

// The log says that a reload applied each of them. A copy would make that
// false.
TEST(options_test, changes_every_live_option_in_a_test_of_a_reload) {
  std::string tests;
  for (auto& [path, text] : all_texts()) {
    if (!starts_with(path, "tests/unit/")
        || starts_with(path, "tests/unit/configs/"))
      continue;
    for (const auto* name : {" takes_over_", " applies_reloaded_"})
      for (auto at = text.find(name); at != text.npos;
           at = text.find(name, at + 1))
        tests += text.substr(at, text.find("\n}", at) - at);
  }
  auto live = members(text_of("messages/options.def"), " live)");
  EXPECT_GE(live.size(), 17u);
  for (auto& member : live)
    EXPECT_TRUE(is_read(member, tests, false)) << member;
}

} // namespace
} // namespace jindou::tidy
