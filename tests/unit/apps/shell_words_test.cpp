#include "apps/shell/address.hpp"
#include "apps/shell/local_words.hpp"
#include "apps/shell/secret_search.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace jindou::shell {
namespace {

using namespace std::chrono_literals;

std::string read_address(const std::string& text) {
  auto x = parse_address(text);
  return x ? to_string(*x) : "none";
}

TEST(shell_words_test, reads_addresses_with_and_without_port) {
  EXPECT_EQ(read_address(""), "127.0.0.1:5301");
  EXPECT_EQ(read_address("im1"), "im1:5301");
  EXPECT_EQ(read_address(":7"), "127.0.0.1:7");
  EXPECT_EQ(read_address("[::1]:7"), "[::1]:7");
  EXPECT_EQ(read_address("::1"), "[::1]:5301");
  for (auto* text : {"im1:", "im1:0", "im1:70000", "im1:x", "http://im1:1"})
    EXPECT_EQ(read_address(text), "none") << text;
}

TEST(shell_words_test, takes_its_own_options_out_of_a_line) {
  auto x = *read_line("top user --watch 2s --limit 5 --json");
  EXPECT_EQ(x.text, "top user --limit 5");
  EXPECT_EQ(x.watch, 2s);
  EXPECT_EQ(x.as, format::json);
  EXPECT_EQ(read_line("top -o csv --watch=500ms")->as, format::csv);
}

TEST(shell_words_test, leaves_the_words_after_two_dashes_to_the_node) {
  auto x = *read_line("user -o csv -- --json");
  EXPECT_EQ(x.text, "user -- --json");
  EXPECT_EQ(x.as, format::csv);
}

TEST(shell_words_test, keeps_quoted_words_whole) {
  EXPECT_EQ(read_line("show \"user:a b\" --json")->text, "show \"user:a b\"");
  EXPECT_EQ(read_line("show 'a\"b'")->text, "show \"a\"'\"'\"b\"");
  EXPECT_EQ(read_line("show \"half")->text, "show \"half");
}

TEST(shell_words_test, names_what_is_wrong_with_its_own_options) {
  for (auto* line : {"top -o xml", "top -o", "top --watch", "top --watch 1ms",
                     "top --watch=often"})
    EXPECT_FALSE(read_line(line)) << line;
}

TEST(shell_words_test, finds_the_node_that_has_the_same_environment) {
  auto x = find_local_node({{"HOME", "/nonexistent"},
                            {"JINDOU_NODE_DATA_DIR", "/data"},
                            {"JINDOU_INSPECTION_ADDR", "0.0.0.0:7"}});
  EXPECT_EQ(x.folders.front(), "/data");
  EXPECT_EQ(x.address, "127.0.0.1:7");
  EXPECT_EQ(find_local_node({{"HOME", "/nonexistent"}}).folders.back(),
            "/nonexistent/wukongim/jindou");
}

TEST(shell_words_test, finds_the_admin_secret_first) {
  test::temp_folder folder;
  std::filesystem::create_directory(folder / "data");
  std::ofstream{folder / "look.secret"} << "1\n";
  std::ofstream{folder / "data/operate.secret"} << "2\n";
  std::ofstream{folder / "data/look.secret"} << "\n";
  auto all = search_secrets({folder / ".", folder / "data", folder / "none"});
  ASSERT_EQ(all.found.size(), 2U);
  EXPECT_EQ(all.found[0].text, "2");
  EXPECT_EQ(all.found[1].text, "1");
  EXPECT_TRUE(all.closed.empty());
}

} // namespace
} // namespace jindou::shell
