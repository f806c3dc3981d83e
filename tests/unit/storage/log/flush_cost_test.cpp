#include "storage/sqlite/sqlite.hpp"
#include "tests/support/sim_vfs.hpp"

#include <gtest/gtest.h>
#include <sqlite3.h>

// Tests the means by which a flush saves system calls.

namespace jindou::storage {

namespace {

using test::disk_op;
using test::file_kind;

class flush_cost_test : public testing::Test {
protected:
  flush_cost_test() {
    EXPECT_TRUE(db.run("CREATE TABLE t(k INTEGER PRIMARY KEY, b BLOB)"));
    EXPECT_TRUE(flush(1));
  }

  connection open(std::uint32_t cache_kib = 8'192) {
    auto res = connection::open({.path = "/store.db",
                                 .vfs = disk.vfs(),
                                 .create = true,
                                 .cache_kib = cache_kib,
                                 .busy_timeout = std::chrono::milliseconds{0}});
    EXPECT_TRUE(res->use_wal());
    return std::move(*res);
  }

  static std::string insert(int bytes) {
    return "INSERT INTO t(b) VALUES(randomblob(" + std::to_string(bytes) + "))";
  }

  result<void> flush(const std::string& sql) {
    auto tx = transaction::begin(db, transaction::kind::flush);
    if (!tx)
      return tx.error();
    auto done = db.run(sql);
    return done ? tx->commit() : done;
  }

  result<void> flush(int bytes) {
    return flush(insert(bytes));
  }

  /// Returns the number of calls of one kind that a flush makes.
  std::uint64_t calls_of_flush(file_kind kind, disk_op op, int bytes) {
    auto before = disk.count(kind, op);
    EXPECT_TRUE(flush(bytes));
    return disk.count(kind, op) - before;
  }

  static std::int64_t rows_in(connection&& x) {
    EXPECT_EQ(*x.number("SELECT integrity_check = 'ok' FROM "
                        "pragma_integrity_check"),
              1);
    return *x.number("SELECT count(*) FROM t");
  }

  std::int64_t rows_after_power_cut() {
    disk.cut_power();
    db = {};
    disk.power_on();
    return rows_in(open());
  }

  test::sim_disk disk{1};
  test::sim_vfs_ptr vfs = test::register_vfs(disk);
  connection db = open();
};

} // namespace

TEST_F(flush_cost_test, makes_one_write_one_sync_and_one_lock) {
  EXPECT_EQ(calls_of_flush(file_kind::wal, disk_op::write, 50'000), 1U);
  EXPECT_EQ(calls_of_flush(file_kind::wal, disk_op::sync, 50'000), 1U);
  EXPECT_EQ(calls_of_flush(file_kind::main, disk_op::lock, 100), 1U);
  EXPECT_EQ(rows_in(open()), 4);
  EXPECT_EQ(rows_after_power_cut(), 4);
}

TEST_F(flush_cost_test, divides_a_write_that_sqlite_cannot_make_at_once) {
  EXPECT_EQ(calls_of_flush(file_kind::wal, disk_op::write, 300'000), 3U);
  EXPECT_EQ(rows_after_power_cut(), 2);
}

// SQLite then writes pages early, and later overwrites them and reads them.
TEST_F(flush_cost_test, commits_more_pages_than_the_cache_holds) {
  db = open(80);
  std::string sql;
  for (int i = 0; i < 100; ++i)
    sql += insert(3'000) + ";";
  ASSERT_TRUE(flush(sql + "UPDATE t SET b = zeroblob(3000)"));
  EXPECT_EQ(rows_after_power_cut(), 101);
  EXPECT_EQ(*open().number("SELECT sum(b = zeroblob(3000)) FROM t"), 101);
}

TEST_F(flush_cost_test, reports_a_failed_write_and_does_not_sync) {
  for (auto bytes : {100, 300'000}) {
    auto syncs = disk.count(file_kind::wal, disk_op::sync);
    disk.fail(file_kind::wal, disk_op::write, 1);
    auto done = flush(bytes);
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().what, fault::io);
    EXPECT_EQ(disk.count(file_kind::wal, disk_op::sync), syncs);
    EXPECT_EQ(rows_in(open()), 1);
  }
}

TEST_F(flush_cost_test, continues_after_a_full_disk) {
  disk.quota(disk.used());
  auto done = flush(100);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().what, fault::full);
  disk.quota(std::nullopt);
  ASSERT_TRUE(open().run(insert(100)));
  ASSERT_TRUE(flush(100));
  EXPECT_EQ(rows_after_power_cut(), 3);
}

TEST_F(flush_cost_test, takes_turns_with_another_writer) {
  auto other = open();
  ASSERT_TRUE(other.run(insert(100)));
  ASSERT_TRUE(flush(100));
  ASSERT_TRUE(other.run("BEGIN IMMEDIATE;" + insert(100)));
  auto done = flush(100);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().what, fault::locked);
  ASSERT_TRUE(other.run("COMMIT"));
  ASSERT_TRUE(flush(100));
  ASSERT_TRUE(other.run(insert(100)));
  EXPECT_TRUE(transaction::begin(db));
  EXPECT_EQ(rows_in(std::move(other)), 6);
}

TEST_F(flush_cost_test, restarts_the_log_after_a_checkpoint) {
  ASSERT_TRUE(flush(50'000));
  auto done = db.checkpoint(checkpoint_mode::passive);
  ASSERT_TRUE(done);
  EXPECT_TRUE(done->complete);
  ASSERT_TRUE(flush(1));
  EXPECT_EQ(db.wal_pages(), 1U);
  EXPECT_EQ(rows_after_power_cut(), 3);
}

TEST_F(flush_cost_test, commits_where_sqlite_pads_the_log_to_a_sector) {
  db = *connection::open(
    {.path = "/padded.db", .vfs = disk.vfs(), .create = true});
  sqlite3_file* file = nullptr;
  sqlite3_file_control(db.native(), "main", SQLITE_FCNTL_FILE_POINTER,
                       static_cast<void*>(&file));
  // It must live until the fixture closes the connection.
  static auto not_powersafe = *file->pMethods;
  not_powersafe.xDeviceCharacteristics = [](sqlite3_file*) { return 0; };
  file->pMethods = &not_powersafe;
  ASSERT_TRUE(db.use_wal());
  ASSERT_TRUE(db.run("CREATE TABLE t(k INTEGER PRIMARY KEY, b BLOB)"));
  ASSERT_TRUE(flush(100));
  EXPECT_EQ(rows_in(std::move(db)), 1);
}

} // namespace jindou::storage
