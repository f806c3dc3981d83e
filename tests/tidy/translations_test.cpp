#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

// Every Chinese page (NAME.zh.md) must contain the same commands as its English
// page (NAME.md), in the same order.

namespace jindou::tidy {
namespace {

using commands = std::vector<std::string>;

/// Returns the lines that are in a fenced block or indented by at least four
/// spaces. Text after two consecutive spaces is a comment that may be
/// translated, so it is left out.
commands commands_in(std::string_view page) {
  commands res;
  auto fenced = false;
  for (auto& line : lines_of(page)) {
    auto begin = line.find_first_not_of(' ');
    if (begin == std::string::npos)
      continue;
    if (starts_with(std::string_view{line}.substr(begin), "```"))
      fenced = !fenced;
    else if (fenced || begin >= 4)
      res.push_back(line.substr(begin, line.find("  ", begin) - begin));
  }
  return res;
}

TEST(translations_test, chinese_pages_have_the_commands_of_the_english_ones) {
  constexpr std::string_view suffix = ".zh.md";
  std::size_t compared = 0;
  for (auto& page : all_texts()) {
    if (!ends_with(page.path, suffix))
      continue;
    auto name = page.path.substr(0, page.path.size() - suffix.size());
    auto& english = text_of(name + ".md");
    EXPECT_FALSE(english.empty()) << page.path << " has no English page";
    auto expected = commands_in(english);
    EXPECT_EQ(commands_in(page.text), expected) << page.path;
    compared += expected.size();
  }
  EXPECT_GT(compared, 0U) << "found no translated page with commands";
}

TEST(translations_test, separates_commands_from_the_text_around_them) {
  EXPECT_EQ(commands_in("So:\n\n    make run   a node\n```sh\nls -l\n```\nend"),
            (commands{"make run", "ls -l"}));
}

TEST(translations_test, finds_a_fenced_block_inside_a_list) {
  EXPECT_EQ(commands_in("1. Run:\n\n   ```sh\n   ls -l\n   ```\n\n   Done."),
            commands{"ls -l"});
}

} // namespace
} // namespace jindou::tidy
