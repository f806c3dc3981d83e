#include "storage/backup/base/secret_copies.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>

namespace jindou::storage {

namespace {

class secret_copies_test : public testing::Test {
protected:
  using contents = std::map<std::string, std::string>;

  void write(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = root / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << text;
  }

  contents files_in(const std::string& dir) const {
    contents res;
    for (const auto& x :
         std::filesystem::recursive_directory_iterator{root / dir})
      if (x.is_regular_file())
        std::ifstream{x.path()} >> res[x.path().lexically_relative(root / dir)];
    return res;
  }

  test::temp_folder root;
};

} // namespace

TEST_F(secret_copies_test, restored_a_node_without_its_webhook_secret) {
  for (std::string name :
       {"data/manager.token", "data/unused.secret", "data/keys/hook",
        "data/notes", "outside", "mounted"})
    write(name, name);
  std::filesystem::create_symlink(root / "mounted", root / "data/tls.pem");
  std::filesystem::create_symlink(root / "data", root / "link");
  ASSERT_TRUE(save_secrets(root / "data/",
                           {root / "link/keys/hook", root / "data/tls.pem",
                            root / "data/../outside", root / "data/missing"},
                           root / "backup"));
  write("new/manager.token", "other");
  auto differing = restore_secrets(root / "backup", root / "new");
  ASSERT_TRUE(differing);
  EXPECT_EQ(*differing, std::vector{root / "new/manager.token"});
  EXPECT_EQ(files_in("new"),
            (contents{{"keys/hook", "data/keys/hook"},
                      {"manager.token", "other"},
                      {"tls.pem", "mounted"},
                      {"unused.secret", "data/unused.secret"}}));
}

TEST_F(secret_copies_test, ignores_listed_paths_outside_the_backup) {
  write("a/outside", "x");
  write("a/backup/store.db", "x");
  write("a/backup/hook", "x");
  write("a/backup/secrets.txt",
        "../outside\n" + root / "a/outside" + "\nstore.db\n\nhook\r\n");
  ASSERT_TRUE(restore_secrets(root / "a/backup", root / "b/data"));
  EXPECT_EQ(files_in("b"), (contents{{"data/hook", "x"}}));
  drop_secrets(root / "a/backup");
  EXPECT_EQ(files_in("a"),
            (contents{{"backup/store.db", "x"}, {"outside", "x"}}));
}

} // namespace jindou::storage
