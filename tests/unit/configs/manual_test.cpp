#include "configs/src/input/strict_load.hpp"
#include "configs/src/table/manual.hpp"
#include "configs/src/table/option_table.hpp"
#include "configs/src/version.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

using namespace jindou::configs;

namespace {

std::string content(const std::string& path) {
  std::ifstream in{jindou::test::in_source(path)};
  std::ostringstream out;
  out << in.rdbuf();
  return out.str();
}

} // namespace

TEST(manual_test, stands_in_the_configs_folder) {
  EXPECT_EQ(content("configs/node.conf"), manual())
    << "run: build/bin/jindou-node --manual > configs/node.conf";
}

TEST(manual_test, has_every_option_with_its_default_as_a_comment) {
  options x;
  auto text = manual();
  EXPECT_TRUE(strict_load(text, "node.conf", x).lines.empty());
  for (const auto& one : option_table())
    text.erase(text.find("\n;" + std::string{one.name} + " = ") + 1, 1);
  auto report = strict_load(text, "node.conf", x);
  for (auto& found : report.errors)
    ADD_FAILURE() << to_string(found);
  EXPECT_EQ(report.lines.size(), option_table().size());
  EXPECT_EQ(dump(x), dump(options{}));
}

TEST(manual_test, dumps_a_file_that_loads_to_the_same_values) {
  options changed;
  changed.node.id = 77;
  changed.node.data_dir = "a \"quoted\" \\ folder";
  changed.gateway.conn_idle_time = std::chrono::milliseconds{1'500};
  changed.demo.on = true;
  options loaded;
  EXPECT_TRUE(strict_load(dump(changed), "x", loaded).errors.empty());
  EXPECT_EQ(dump(loaded), dump(changed));
  EXPECT_EQ(loaded.node.data_dir, changed.node.data_dir);
  EXPECT_NE(dump(loaded), dump(options{}));
}

TEST(manual_test, helps_with_every_option) {
  auto text = help();
  for (auto& x : option_table())
    EXPECT_NE(text.find("--" + full_name(x) + "\n"), std::string::npos)
      << full_name(x);
}

TEST(manual_test, stays_within_eighty_columns) {
  std::istringstream lines{manual() + help()};
  // This default is longer, and a value cannot continue on the next line.
  const auto hosts = jindou::option_values{}.push.web_hosts;
  for (std::string line; std::getline(lines, line);)
    EXPECT_TRUE(line.size() <= 80 || line.find(hosts) != line.npos) << line;
}

TEST(manual_test, wraps_text_at_the_last_space_that_fits) {
  std::string word(76, 'x');
  EXPECT_EQ(wrapped("; ", ""), "");
  EXPECT_EQ(wrapped("; ", word + " a"), "; " + word + " a\n");
  EXPECT_EQ(wrapped("; ", word + " a b"), "; " + word + " a\n; b\n");
  EXPECT_EQ(wrapped("; ", word + " ab c"), "; " + word + "\n; ab c\n");
}

TEST(manual_test, puts_a_word_that_is_too_long_on_a_line_of_its_own) {
  std::string word(100, 'x');
  EXPECT_EQ(wrapped("", word), word + "\n");
  EXPECT_EQ(wrapped("", "a " + word + " b"), "a\n" + word + "\nb\n");
}

TEST(manual_test, prints_the_whole_description_of_every_option) {
  auto file = manual();
  auto usage = help();
  for (auto& x : option_table()) {
    auto text = std::string{x.sentence} + ".";
    EXPECT_NE(file.find(wrapped("; ", text)), file.npos) << full_name(x);
    EXPECT_NE(usage.find(wrapped("      ", text)), usage.npos) << full_name(x);
  }
}

// cmake/install.cmake makes the headings of the man page from these two lines.
TEST(manual_test, has_one_comment_line_above_each_section_name) {
  auto file = manual();
  for (auto& x : section_table()) {
    auto name = file.find("\n[" + std::string{x.name} + "]\n");
    ASSERT_NE(name, file.npos) << x.name;
    EXPECT_EQ(file.substr(file.rfind('\n', name - 1) - 1, 4), "\n\n; ")
      << x.name;
  }
}

TEST(manual_test, has_the_version_of_the_build_file) {
  EXPECT_NE(content("CMakeLists.txt")
              .find("project(jindou VERSION " + std::string{version} + " "),
            std::string::npos);
}
