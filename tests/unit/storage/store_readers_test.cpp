#include "storage/log/log_store.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>
#include <sqlite3.h>

#include <filesystem>

// Tests the store while other programs read or write it.

namespace jindou::storage {

namespace {

using texts = std::vector<std::string>;

class store_readers_test : public testing::Test {
protected:
  /// Returns a connection that holds a read transaction until it is destroyed.
  connection reader() const {
    auto db
      = connection::open({.path = folder / "store.db", .vfs = drv.options.vfs});
    EXPECT_TRUE(db);
    EXPECT_TRUE(db->run("BEGIN"));
    EXPECT_TRUE(db->number("SELECT count(*) FROM log"));
    return *std::move(db);
  }

  test::temp_folder folder;
  test::store_driver drv{folder.path()};
};

} // namespace

TEST_F(store_readers_test, starts_while_another_program_reads) {
  drv.open();
  ASSERT_TRUE(drv.flush({drv.append(1, {"a"})}));
  drv.store.reset(); // As after a kill, the write-ahead log is not empty.
  auto dump = reader();
  drv.open();
  EXPECT_EQ(drv.tail(1), texts{"a"});
  ASSERT_TRUE(drv.flush({drv.append(1, {"b"})}));
  drv.open();
  EXPECT_EQ(drv.tail(1), (texts{"a", "b"}));
}

TEST_F(store_readers_test, syncs_the_wal_again_after_a_failed_sync) {
  test::sim_disk disk{1};
  auto vfs = test::register_vfs(disk);
  drv.options.vfs = disk.vfs();
  drv.open();
  ASSERT_TRUE(drv.flush({drv.append(1, {"a"})}));
  disk.fail(test::file_kind::wal, test::disk_op::sync, 1);
  ASSERT_FALSE(drv.flush({drv.append(1, {"seen after the failed sync"})}));
  drv.store.reset();
  {
    // This reader prevents truncating the write-ahead log.
    auto dump = reader();
    drv.open();
    ASSERT_EQ(drv.tail(1).size(), 2U);
    ASSERT_TRUE(drv.flush({drv.append(1, {"b"})}));
    disk.cut_power();
    drv.store.reset();
  }
  disk.power_on();
  drv.open();
  EXPECT_EQ(drv.tail(1), (texts{"a", "seen after the failed sync", "b"}));
  drv.store.reset();
}

TEST_F(store_readers_test, counts_frames_of_a_blocked_wal_checkpoint) {
  auto db = connection::open({.path = folder / "store.db", .create = true});
  ASSERT_TRUE(db);
  ASSERT_TRUE(db->use_wal());
  ASSERT_TRUE(db->run("CREATE TABLE log(x)"));
  auto dump = reader();
  ASSERT_TRUE(db->run("INSERT INTO log VALUES(1)"));
  auto done = db->checkpoint(checkpoint_mode::truncate);
  ASSERT_TRUE(done);
  EXPECT_FALSE(done->complete);
  EXPECT_GT(done->moved_frames, 0);
  EXPECT_GT(done->log_frames, done->moved_frames);
  ASSERT_TRUE(dump.run("COMMIT"));
  done = db->checkpoint(checkpoint_mode::truncate);
  ASSERT_TRUE(done);
  EXPECT_TRUE(done->complete);
  EXPECT_EQ(done->log_frames, 0);
}

// Flushes wait behind a WAL checkpoint. The clock of the simulated disk
// advances only when SQLite sleeps or reads it.
TEST_F(store_readers_test, waits_only_briefly_for_a_reader) {
  test::sim_disk disk{1};
  auto vfs = test::register_vfs(disk);
  const auto now_ms = [of = sqlite3_vfs_find(disk.vfs().c_str())] {
    sqlite3_int64 res = 0;
    of->xCurrentTimeInt64(of, &res);
    return res;
  };
  drv.options.vfs = disk.vfs();
  drv.options.long_log_bytes = 0;
  test::edit(drv.options.config)->storage.checkpoint_bytes = 256 << 10;
  drv.open();
  auto dump = reader();
  const auto begin_ms = now_ms();
  auto waited = false;
  for (auto i = 0; i < 100 && !waited; ++i) {
    ASSERT_TRUE(drv.flush({drv.append(1, {std::string(100'000, 'x')})}));
    const auto done = drv.store->checkpoint_if_due();
    ASSERT_TRUE(done);
    waited = *done && (*done)->waited;
  }
  EXPECT_TRUE(waited);
  EXPECT_GT(now_ms() - begin_ms, 10) << "the reader was not in the way";
  EXPECT_LT(now_ms() - begin_ms, 100);
  drv.store.reset();
}

// As with several busy appliers, a read is open during each flush. It ends when
// the writer waits for it.
TEST_F(store_readers_test, reuses_the_wal_file_although_reads_overlap) {
  struct yielding_vfs : sqlite3_vfs {
    connection read;
  };
  yielding_vfs vfs{*sqlite3_vfs_find(nullptr), {}};
  vfs.zName = "yielding";
  vfs.xSleep = [](sqlite3_vfs* self, int microseconds) {
    static_cast<yielding_vfs*>(self)->read = {};
    return microseconds;
  };
  ASSERT_EQ(sqlite3_vfs_register(&vfs, 0), SQLITE_OK);
  drv.options.vfs = vfs.zName;
  test::edit(drv.options.config)->storage.checkpoint_bytes = 256 << 10;
  drv.open();
  std::uintmax_t bytes_before = 0;
  for (auto i = 0; i < 40; ++i) {
    vfs.read = reader();
    EXPECT_TRUE(drv.flush({drv.append(1, {std::string(100'000, 'x')})}));
    EXPECT_TRUE(drv.store->checkpoint_if_due());
    const auto bytes = std::filesystem::file_size(folder / "store.db-wal");
    EXPECT_GE(bytes, bytes_before);
    bytes_before = bytes;
  }
  EXPECT_LT(bytes_before, 2'000'000U);
  vfs.read = {};
  drv.open();
  EXPECT_EQ(drv.tail(1).size(), 40U);
  drv.store.reset();
  sqlite3_vfs_unregister(&vfs);
}

TEST_F(store_readers_test, refuses_a_flush_while_another_program_writes) {
  drv.open();
  auto other = reader();
  ASSERT_TRUE(other.run("COMMIT;BEGIN IMMEDIATE"));
  auto job = drv.append(1, {"a"});
  auto done = drv.flush({job});
  ASSERT_FALSE(done);
  EXPECT_TRUE(passes(done.error().what));
  ASSERT_TRUE(other.run("ROLLBACK"));
  EXPECT_TRUE(drv.flush({job}));
  drv.open();
  EXPECT_EQ(drv.tail(1), texts{"a"});
}

} // namespace jindou::storage
