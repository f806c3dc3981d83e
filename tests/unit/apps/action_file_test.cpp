#include "apps/node/monitoring/action_file.hpp"
#include "messages/users/erasure_job.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace jindou::app {
namespace {

/// Each test begins with a file that has the ban of ann.
struct action_file_test : testing::Test {
  action_file_test() {
    open()->add({"shell", "eve", "ban ann", "ban", {{1, "ann"}}});
  }

  std::shared_ptr<actors::admin_actions> open() const {
    return open_action_file(folder.path());
  }

  bool file_has(const char* part) const {
    std::ostringstream text;
    text << std::ifstream{path}.rdbuf();
    return text.str().find(part) != std::string::npos;
  }

  test::caught_lines lines;
  test::temp_folder folder;
  std::string path = folder / "admin-actions";
  std::string draft = path + ".new";
};

TEST_F(action_file_test, removes_a_torn_line_and_the_draft_of_a_crash) {
  std::ofstream{draft} << "ban cat";
  open();
  EXPECT_FALSE(std::filesystem::exists(draft));
  std::ofstream{path, std::ios::app} << "1\tban ben";
  EXPECT_EQ(open()->list().size(), 1U);
  EXPECT_EQ(lines.with("[admin-actions-corrupt]").size(), 1U);
  EXPECT_FALSE(file_has("ben"));
}

TEST_F(action_file_test, saves_again_after_a_full_disk) {
  const auto x = open();
  std::filesystem::create_symlink("/dev/full", draft);
  x->add({"shell", "eve", "ban ben"});
  ASSERT_NE(lines.wait_for("No space left"), "");
  EXPECT_TRUE(file_has("ban ann"));
  x->close();
  EXPECT_EQ(open()->list().at(1).no, 2U);
}

TEST_F(action_file_test, confirms_an_erasure_only_when_the_file_is_clean) {
  const auto x = open();
  std::filesystem::create_directory(draft);
  EXPECT_FALSE(x->erase_user(erasure_key("ann")));
  ASSERT_NE(lines.wait_for("[admin-actions-not-saved]"), "");
  EXPECT_FALSE(x->erase_user(erasure_key("ann")));
  EXPECT_TRUE(x->erase_user(erasure_key("ben")));
  std::filesystem::remove(draft);
  x->close();
  EXPECT_TRUE(x->erase_user(erasure_key("ann")));
  EXPECT_FALSE(file_has("ann"));
}

} // namespace
} // namespace jindou::app
