#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

// A translation has the commands of its original, in their order.

namespace jindou::tidy {
namespace {

/// Lines that are indented or fenced. Two blanks begin what is said of one.
std::vector<std::string> commands_in(std::string_view page) {
  std::vector<std::string> res;
  auto fenced = false;
  for (auto& line : lines_of(page)) {
    auto begin = line.find_first_not_of(' ');
    if (starts_with(line, "```"))
      fenced = !fenced;
    else if (begin != std::string::npos && (fenced || begin >= 4))
      res.push_back(line.substr(begin, line.find("  ", begin) - begin));
  }
  return res;
}

TEST(translations_test, chinese_pages_have_the_commands_of_the_english_ones) {
  for (std::string page :
       {"README", "docs/get-started/moving-from-wukongim-v2"}) {
    auto original = commands_in(text_of(page + ".md"));
    EXPECT_FALSE(original.empty()) << page;
    EXPECT_EQ(commands_in(text_of(page + ".zh.md")), original) << page;
  }
}

TEST(translations_test, tells_a_command_from_the_words_around_it) {
  EXPECT_EQ(commands_in("So:\n\n    make run   a node\n```sh\nls -l\n```\nend"),
            (std::vector<std::string>{"make run", "ls -l"}));
}

} // namespace
} // namespace jindou::tidy
