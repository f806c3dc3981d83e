#include "actors/services/admin_actions/action_saver.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/services/unused_node.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace jindou::actors {
namespace {

/// Each test begins with a file that has the ban of ann.
struct action_file_test : test::actor_fixture {
  action_file_test() {
    open()->add({"shell", "eve", "ban ann", "ban", {{1, "ann"}}});
    settle();
  }

  ~action_file_test() override {
    host.reset();
    settle();
  }

  /// Starts a node's service, in place of the previous one.
  std::shared_ptr<action_file> open() {
    host.emplace(sys, node, shared_options{option_values{}},
                 std::make_shared<metrics>());
    auto res = add_action_saver(*host, folder.path());
    host->start(node_part::store, make_reply<void>([](const auto&) {}));
    settle();
    return res;
  }

  bool file_has(const char* part) const {
    std::ostringstream text;
    text << std::ifstream{path}.rdbuf();
    return text.str().find(part) != std::string::npos;
  }

  unused_node node;
  std::optional<service_host> host;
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

TEST_F(action_file_test, saves_again_after_a_failure) {
  const auto x = open();
  std::filesystem::create_directory(draft);
  x->add({"shell", "eve", "ban ben"});
  settle();
  EXPECT_EQ(lines.with("File exists").size(), 1U);
  EXPECT_TRUE(file_has("ban ann"));
  EXPECT_EQ(host->reports()().front().backlog, 1U);
  std::filesystem::remove(draft);
  pass(std::chrono::milliseconds{250});
  EXPECT_EQ(open()->list().at(1).no, 2U);
}

TEST_F(action_file_test, confirms_an_erasure_only_when_the_file_is_clean) {
  const auto x = open();
  std::filesystem::create_directory(draft);
  EXPECT_FALSE(x->erase_user(erasure_key("ann")));
  settle();
  EXPECT_EQ(lines.with("[admin-actions-not-saved]").size(), 1U);
  EXPECT_FALSE(x->erase_user(erasure_key("ann")));
  EXPECT_TRUE(x->erase_user(erasure_key("ben")));
  std::filesystem::remove(draft);
  x->close();
  EXPECT_TRUE(x->erase_user(erasure_key("ann")));
  EXPECT_FALSE(file_has("ann"));
}

TEST_F(action_file_test, saves_an_action_that_comes_during_the_pause) {
  const auto x = open();
  x->add({"shell", "eve", "ban ben"});
  settle();
  x->add({"shell", "eve", "ban cat"});
  settle();
  EXPECT_TRUE(file_has("ben"));
  EXPECT_FALSE(file_has("cat"));
  pass(std::chrono::milliseconds{250});
  EXPECT_TRUE(file_has("cat"));
}

} // namespace
} // namespace jindou::actors
