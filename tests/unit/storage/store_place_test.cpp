#include "storage/log/log_store.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/data_folder.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

// Tests that the node detects missing or replaced store files.

namespace jindou::storage {

namespace {

namespace fs = std::filesystem;

class store_place_test : public testing::Test {
protected:
  /// Opens the store. Returns the error, which is `fault::none` on success.
  error try_open() {
    auto res = log_store::open(drv.options, drv.report);
    if (!res)
      return res.error();
    drv.store.emplace(std::move(*res));
    return {};
  }

  /// Creates a store and closes it cleanly.
  void leave_a_store() {
    drv.open();
    ASSERT_TRUE(drv.store->close());
    drv.store.reset();
  }

  void lose_the_store() {
    for (auto* x : {"store.db", "store.db-wal", "store.db-shm"})
      fs::remove(folder / x);
  }

  void expect_lost(const std::string& sign) {
    auto why = try_open();
    EXPECT_EQ(why.what, fault::gone) << why.context;
    EXPECT_NE(why.context.find("remove " + (folder / sign)), std::string::npos)
      << why.context;
  }

  test::temp_folder folder;
  test::store_driver drv{folder.path()};
};

} // namespace

// -- a store that is gone -----------------------------------------------------

TEST_F(store_place_test, does_not_silently_replace_a_lost_store) {
  leave_a_store();
  lose_the_store();
  expect_lost("store.made");
  EXPECT_FALSE(fs::exists(folder / "store.db"));
  fs::remove(folder / "store.made");
  EXPECT_EQ(try_open().what, fault::none);
  EXPECT_TRUE(drv.report.created);
}

TEST_F(store_place_test, treats_an_empty_file_as_a_lost_store) {
  leave_a_store();
  fs::resize_file(folder / "store.db", 0);
  expect_lost("store.made");
}

TEST_F(store_place_test, treats_a_file_without_tables_as_a_lost_store) {
  leave_a_store();
  lose_the_store();
  {
    auto db = connection::open({.path = folder / "store.db", .create = true});
    ASSERT_TRUE(db);
    ASSERT_TRUE(db->use_wal());
  }
  expect_lost("store.made");
}

TEST_F(store_place_test,
       knows_a_lost_store_of_earlier_versions_by_its_reserve) {
  for (auto bytes : {0, 4'096}) {
    std::ofstream{folder / "reserve"} << std::string(bytes, '\0');
    expect_lost("reserve");
  }
  fs::remove(folder / "reserve");
  EXPECT_EQ(try_open().what, fault::none);
}

TEST_F(store_place_test, does_not_take_its_own_reserve_for_a_sign) {
  test::edit(drv.options.config)->storage.reserve_bytes = 1 << 20;
  leave_a_store();
  lose_the_store();
  expect_lost("store.made");
  fs::remove(folder / "store.made");
  EXPECT_EQ(try_open().what, fault::none);
}

TEST_F(store_place_test, adds_the_sign_to_an_older_store) {
  leave_a_store();
  fs::remove(folder / "store.made");
  EXPECT_EQ(try_open().what, fault::none);
  EXPECT_FALSE(drv.report.created);
  EXPECT_TRUE(fs::exists(folder / "store.made"));
}

TEST_F(store_place_test, makes_a_store_beside_files_put_there_beforehand) {
  std::ofstream{folder / "manager.token"} << "secret";
  // A failed first start can leave an empty file.
  std::ofstream{folder / "store.db"}.close();
  EXPECT_EQ(try_open().what, fault::none);
  EXPECT_TRUE(drv.report.created);
}

TEST_F(store_place_test, leaves_no_sign_before_the_first_commit_is_synced) {
  test::sim_disk disk{1};
  auto vfs = test::register_vfs(disk);
  drv.options.vfs = disk.vfs();
  disk.fail(test::file_kind::wal, test::disk_op::sync, 1);
  EXPECT_EQ(try_open().what, fault::sync);
  EXPECT_FALSE(fs::exists(folder / "store.made"));
  EXPECT_EQ(try_open().what, fault::none);
  EXPECT_TRUE(fs::exists(folder / "store.made"));
  drv.store.reset();
}

// -- a store that vanishes ----------------------------------------------------

TEST_F(store_place_test, fails_a_flush_into_a_removed_file) {
  drv.open();
  ASSERT_TRUE(drv.flush({drv.append(1, {"a"})}));
  EXPECT_TRUE(drv.store->look_at_files());
  fs::remove(folder / "store.db");
  auto done = drv.flush({drv.append(1, {"b"})});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().what, fault::gone);
  EXPECT_NE(done.error().context.find("store.db"), std::string::npos);
  EXPECT_FALSE(drv.store->look_at_files());
}

TEST_F(store_place_test, notices_another_file_in_place_of_its_log) {
  drv.open();
  auto log = folder / "store.db-wal";
  fs::copy_file(log, folder / "copy");
  fs::rename(folder / "copy", log);
  EXPECT_FALSE(drv.flush({drv.append(1, {"a"})}));
}

// -- the reserve --------------------------------------------------------------

TEST_F(store_place_test, gives_the_reserve_away_in_parts_and_keeps_half) {
  constexpr std::uint64_t mib = 1 << 20;
  {
    auto first = data_folder::open(folder.path());
    ASSERT_TRUE(first);
    ASSERT_TRUE(first->reserve(32 * mib));
    EXPECT_EQ(first->use_reserve(), 2 * mib);
    while (first->use_reserve() > 0)
      continue;
    EXPECT_EQ(first->reserved(), 16 * mib);
  }
  auto next = data_folder::open(folder.path());
  ASSERT_TRUE(next);
  EXPECT_EQ(next->use_reserve(), mib);
  EXPECT_EQ(next->reserved(), 15 * mib);
}

} // namespace jindou::storage
