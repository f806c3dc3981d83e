#include "storage/log/log_store.hpp"
#include "storage/schema/schema.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

// Tests that a store of a released format is upgraded to the current format
// atomically.

namespace jindou::storage {

namespace {

/// A store from `tests/golden` on a simulated disk that can lose power.
class former_store {
public:
  explicit former_store(std::string name) : name_(std::move(name)) {
    options.dir = folder_.path();
    options.vfs = disk.vfs();
    test::edit(options.config)->storage.reserve_bytes = 0;
    test::edit(options.config)->storage.free_bytes_min = 0;
    test::edit(options.config)->storage.cache_kib = 1'024;
    put("store.db", test::file_kind::main);
    put("store.db-wal", test::file_kind::wal);
  }

  /// Opens the store as a starting node does. Returns false on failure.
  bool open() {
    report = {};
    return static_cast<bool>(log_store::open(options, report));
  }

  std::int64_t version() const {
    auto db = connection::open(
      {.path = options.dir + "/store.db", .vfs = disk.vfs()});
    auto res
      = db ? db->number("PRAGMA user_version") : result<std::int64_t>{-1};
    return res ? *res : -1;
  }

  test::sim_disk disk{1};
  store_options options;
  start_report report;

private:
  void put(const char* file, test::file_kind kind) {
    std::ifstream in{test::in_source("tests/golden/data-v3/") + name_ + "/"
                       + file,
                     std::ios::binary};
    if (!in)
      return; // A node that stopped cleanly leaves no write-ahead log.
    std::string bytes{std::istreambuf_iterator<char>{in}, {}};
    auto to = disk.open(options.dir + "/" + file, kind, true);
    ASSERT_EQ(disk.write(*to, 0, std::as_bytes(std::span{bytes})),
              test::disk_result::ok);
    ASSERT_EQ(disk.sync(*to), test::disk_result::ok);
  }

  std::string name_;
  test::temp_folder folder_;
  test::sim_vfs_ptr vfs_ = test::register_vfs(disk);
};

/// Expects that two starts of a node found the same data in the store. The
/// counter of starts is not compared.
void expect_same(const start_report& x, const start_report& y) {
  EXPECT_EQ(x.data_uuid, y.data_uuid);
  EXPECT_EQ(x.next_position, y.next_position);
  EXPECT_EQ(x.unnoted_to, y.unnoted_to);
  ASSERT_EQ(x.replicas.size(), y.replicas.size());
  for (std::size_t i = 0; i < x.replicas.size(); ++i) {
    EXPECT_TRUE(x.replicas[i].healthy()) << x.replicas[i].quarantine_reason;
    EXPECT_EQ(x.replicas[i].row, y.replicas[i].row);
    EXPECT_EQ(x.replicas[i].cut, y.replicas[i].cut);
    EXPECT_EQ(x.replicas[i].tail.size(), y.replicas[i].tail.size());
  }
}

class migration_test : public testing::TestWithParam<const char*> {};

} // namespace

TEST_P(migration_test, is_atomic_under_power_loss_at_any_point) {
  former_store whole{GetParam()};
  ASSERT_EQ(whole.version(), 3);
  ASSERT_TRUE(whole.open());
  EXPECT_EQ(whole.version(), schema::first_level_version);
  EXPECT_GT(whole.report.unnoted_to, 0U);
  auto power_cuts = 0;
  for (std::uint64_t calls = 1;; ++calls) {
    SCOPED_TRACE("power cut in call " + std::to_string(calls));
    former_store x{GetParam()};
    x.disk.cut_after(calls);
    if (x.open() && !x.disk.off())
      break;
    x.disk.power_on();
    ++power_cuts;
    ASSERT_TRUE(x.open());
    EXPECT_EQ(x.version(), schema::first_level_version);
    expect_same(x.report, whole.report);
  }
  EXPECT_GT(power_cuts, 10);
}

INSTANTIATE_TEST_SUITE_P(nodes, migration_test,
                         testing::Values("stopped", "killed"),
                         [](const auto& x) { return std::string{x.param}; });

} // namespace jindou::storage
