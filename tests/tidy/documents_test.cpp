#include "tests/support/paths.hpp"
#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <regex>

// A document that names a file which is gone is false.

namespace fs = std::filesystem;

namespace jindou::tidy {
namespace {

/// Returns what `[text](target)` and `` `room/file.cpp` `` name.
std::vector<std::string> named_files(const std::string& line) {
  static const std::regex link{R"(\]\(([^)#: ]+)(#[^)]*)?\))"};
  static const std::regex code{
    R"(`((messages|storage|cluster|actors|configs|apps|sdk|tests|scripts|docs)/[A-Za-z0-9_./-]+\.(hpp|cpp|md|sh|conf|json|cmake))`)"};
  std::vector<std::string> found;
  for (auto& pattern : {link, code})
    for (std::sregex_iterator i{line.begin(), line.end(), pattern}, end;
         i != end; ++i)
      found.push_back((*i)[1]);
  return found;
}

/// A name counts from the root or from the document's folder.
bool exists(const std::string& document, const std::string& name) {
  auto root = fs::path{test::in_source()};
  return fs::exists(root / name)
         || fs::exists((root / document).parent_path() / name);
}

findings link_faults(const source& x) {
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i)
    for (auto& name : named_files(lines[i]))
      if (!exists(x.path, name))
        found.push_back(finding(x.path, i + 1, "there is no " + name));
  return found;
}

/// Says whether some source of a room speaks of a class and of its member.
bool is_member(const std::string& type, const std::string& name) {
  auto& all = cpp_sources();
  return std::any_of(all.begin(), all.end(), [&](auto& x) {
    return !starts_with(x.path, "tests/") && contains(x.text, type)
           && contains(x.text, name);
  });
}

/// What `` `client_session::flush` `` names must be there, too.
findings member_faults(const source& x) {
  static const std::regex member{R"(`(\w+)::(\w+)`)"};
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i)
    for (std::sregex_iterator m{lines[i].begin(), lines[i].end(), member}, end;
         m != end; ++m)
      if ((*m)[1] != "std" && !is_member((*m)[1], (*m)[2]))
        found.push_back(finding(x.path, i + 1, "there is no " + m->str()));
  return found;
}

/// Everything that `faults` finds in documents.
findings in_all_documents(findings (*faults)(const source&)) {
  findings all;
  for (auto& x : all_texts())
    if (ends_with(x.path, ".md")) {
      auto found = faults(x);
      all.insert(all.end(), found.begin(), found.end());
    }
  return all;
}

/// Returns the C++ blocks below a heading, up to the next heading.
std::vector<std::string> code_below(const std::string& heading,
                                    const std::string& text) {
  std::vector<std::string> res;
  auto is_below = false;
  auto is_code = false;
  for (const auto& line : lines_of(text)) {
    if (contains(line, "```")) {
      is_code = is_below && ends_with(line, "```cpp");
      res.resize(res.size() + (is_code ? 1 : 0));
    } else if (is_code) {
      res.back() += line + "\n";
    } else if (starts_with(line, "#")) {
      is_below = line == heading;
    }
  }
  return res;
}

std::string without_indent(const std::string& text) {
  return std::regex_replace("\n" + text, std::regex{"\n +"}, "\n");
}

TEST(documents_test, shows_the_handler_that_a_test_runs) {
  const auto blocks = code_below("### A handler of your own in a chain",
                                 text_of("CONTRIBUTING.md"));
  const auto tested = without_indent(
    text_of("tests/unit/actors/pools/user/own_handler_test.cpp"));
  ASSERT_EQ(blocks.size(), 2U) << "the handler, and the line that adds it";
  for (const auto& x : blocks)
    EXPECT_TRUE(!x.empty() && contains(tested, without_indent(x))) << x;
}

TEST(documents_test, names_only_files_that_exist) {
  auto all = in_all_documents(link_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
}

TEST(documents_test, names_only_members_that_exist) {
  auto all = in_all_documents(member_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
}

TEST(documents_test, finds_a_member_that_is_gone) {
  EXPECT_FALSE(member_faults({"x.md", "in `client_session::vanish`"}).empty());
  EXPECT_TRUE(member_faults({"x.md", "in `client_session::flush`"}).empty());
  EXPECT_TRUE(member_faults({"x.md", "as `std::chrono`"}).empty());
}

TEST(documents_test, finds_a_file_that_is_gone) {
  EXPECT_FALSE(link_faults({"README.md", "see [it](docs/gone.md)"}).empty());
  EXPECT_FALSE(link_faults({"README.md", "in `storage/gone.cpp`"}).empty());
  EXPECT_TRUE(link_faults({"README.md", "[x](https://example.org)"}).empty());
  EXPECT_TRUE(link_faults({"README.md", "[x](Makefile)"}).empty());
  EXPECT_TRUE(link_faults({"configs/README.md", "[x](single.conf)"}).empty());
}

TEST(documents_test, reads_the_scripts_of_the_build) {
  EXPECT_FALSE(text_of("scripts/build/jobs.sh").empty());
}

TEST(documents_test, has_a_readme_in_every_room) {
  for (auto room :
       {"messages", "storage", "cluster", "actors", "configs", "apps", "tests"})
    EXPECT_TRUE(fs::exists(fs::path{test::in_source(room)} / "README.md"))
      << room;
}

} // namespace
} // namespace jindou::tidy
