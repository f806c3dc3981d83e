#include "storage/backup/base/copy_manifest.hpp"
#include "storage/start/data_folder.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

// What backups and data directories do with directories.

namespace jindou::storage {

namespace {

namespace fs = std::filesystem;

} // namespace

TEST(copy_manifest_test, refused_a_second_try_where_a_backup_had_failed) {
  test::temp_folder folder;
  auto dir = folder / "monday";
  ASSERT_TRUE(make_copy_folder(dir));
  std::ofstream{copy_store_path(dir)} << "pages";
  std::ofstream{copy_manifest_path(dir)} << "half a mani";
  EXPECT_FALSE(make_copy_folder(dir));
  drop_copy(dir);
  EXPECT_TRUE(make_copy_folder(dir));
}

TEST(copy_manifest_test, refused_one_that_windows_had_saved) {
  auto x = parse_manifest(
    "\xef\xbb\xbfjindou-backup 1\r\nbytes 1\r\ncrc32c 2\r\nmade 3\r\n");
  ASSERT_TRUE(x);
  EXPECT_EQ(*x, (copy_manifest{1, 2, 3}));
}

TEST(copy_manifest_test, makes_directories_for_their_owner_alone) {
  test::temp_folder folder;
  ASSERT_TRUE(make_copy_folder(folder / "a/b/backup"));
  ASSERT_TRUE(data_folder::open(folder / "a/c/data/"));
  for (auto x : {"a/b/backup", "a/c/data"})
    EXPECT_EQ(fs::status(folder / x).permissions(), fs::perms::owner_all) << x;
}

TEST(copy_manifest_test, leaves_a_directory_that_is_there_as_it_is) {
  test::temp_folder folder;
  auto dir = folder / "data";
  auto wide = fs::perms::owner_all | fs::perms::group_read;
  fs::create_directory(dir);
  fs::permissions(dir, wide);
  ASSERT_TRUE(data_folder::open(dir));
  EXPECT_EQ(fs::status(dir).permissions(), wide);
}

} // namespace jindou::storage
