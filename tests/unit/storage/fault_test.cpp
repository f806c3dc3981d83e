#include "storage/plain_file.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/start/data_folder.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>
#include <sqlite3.h>

#include <cerrno>
#include <optional>

// Which fault an error is decides whether the process goes on, ends, or ends
// and stays down.

namespace jindou::storage {

TEST(fault_test, names_the_faults_of_sqlite) {
  EXPECT_EQ(fault_of(SQLITE_OK, 0), fault::none);
  EXPECT_EQ(fault_of(SQLITE_FULL, 0), fault::full);
  EXPECT_EQ(fault_of(SQLITE_IOERR_READ, EIO), fault::io);
  EXPECT_EQ(fault_of(SQLITE_IOERR_WRITE, EIO), fault::io);
  EXPECT_EQ(fault_of(SQLITE_IOERR_FSYNC, EIO), fault::sync);
  EXPECT_EQ(fault_of(SQLITE_CORRUPT_INDEX, 0), fault::corrupt);
  EXPECT_EQ(fault_of(SQLITE_READONLY_DBMOVED, 0), fault::readonly);
  EXPECT_EQ(fault_of(SQLITE_BUSY_SNAPSHOT, 0), fault::locked);
}

TEST(fault_test, believes_the_system_where_it_knows_better) {
  EXPECT_EQ(fault_of(SQLITE_IOERR_WRITE, ENOSPC), fault::full);
  EXPECT_EQ(fault_of(SQLITE_IOERR_SHMSIZE, EDQUOT), fault::full);
  EXPECT_EQ(fault_of(SQLITE_CANTOPEN, EROFS), fault::readonly);
}

TEST(fault_test, blamed_the_disk_for_memory_that_ran_out) {
  EXPECT_EQ(fault_of(SQLITE_NOMEM, 0), fault::no_memory);
  EXPECT_EQ(fault_of(SQLITE_IOERR_NOMEM, 0), fault::no_memory);
}

TEST(fault_test, names_the_faults_of_the_system) {
  for (auto code : {ENOSPC, EDQUOT})
    EXPECT_EQ(system_error(code, "").what, fault::full);
  for (auto code : {EROFS, EACCES, EPERM})
    EXPECT_EQ(system_error(code, "").what, fault::readonly);
  EXPECT_EQ(system_error(EIO, "").what, fault::io);
}

TEST(fault_test, had_another_word_for_faults_of_the_data_directory) {
  std::optional<test::temp_folder> place{std::in_place};
  auto folder = data_folder::open(place->path());
  ASSERT_TRUE(folder);
  place.reset();
  auto free = folder->free_bytes();
  ASSERT_FALSE(free);
  EXPECT_EQ(free.error().what, system_error(ENOENT, "").what);
}

} // namespace jindou::storage
