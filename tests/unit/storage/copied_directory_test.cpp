#include "storage/start/copied_directory.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <string>

namespace jindou::storage {

TEST(copied_directory_test, finds_a_copy_but_no_rename_and_no_restore) {
  const test::temp_folder top;
  auto db = connection::open({.path = top / "store.db", .create = true});
  ASSERT_TRUE(db->run("CREATE TABLE store_meta(name PRIMARY KEY, value)"));
  const auto start = [&](const char* dir, const std::string& uuid) {
    EXPECT_TRUE(note_location(*db, top / dir, uuid));
    return *read_copied_ms(*db);
  };
  std::filesystem::create_directory(top / "first");
  EXPECT_EQ(start("first", "a"), 0U);
  std::filesystem::rename(top / "first", top / "renamed");
  EXPECT_EQ(start("renamed", "a"), 0U);
  // Two new directories can have the same birth time, so the copy is an old
  // one.
  ASSERT_TRUE(note_location(*db, "/", "a"));
  EXPECT_NE(*read_copied_ms(*db), 0U);
  const auto copied_ms = start("renamed", "a");
  EXPECT_EQ(start("renamed", "a"), copied_ms);
  EXPECT_EQ(start("renamed", "restored"), 0U);
}

} // namespace jindou::storage
