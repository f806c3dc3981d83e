#include "storage/sqlite/sqlite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

// Tests the erasure in files whose page numbers begin with the byte that is
// also the kind of a b-tree page. The files have a hole, and take little space.

namespace jindou::storage {

namespace {

class large_file_test : public testing::TestWithParam<std::uint64_t> {
protected:
  static constexpr std::uint64_t page_bytes = 2'048;

  /// Makes an empty table in a file whose new pages come after the hole.
  large_file_test() {
    EXPECT_TRUE(open().run("PRAGMA page_size=2048;"
                           "CREATE TABLE t(k INTEGER PRIMARY KEY, b TEXT);"
                           "CREATE INDEX i ON t(substr(b, -30), k)"));
    std::filesystem::resize_file(path, hole_bytes);
    // With a page count of 0 in its header, SQLite takes that of the file.
    std::fstream{path}.seekp(28).write("\0\0\0\0", 4);
  }

  /// The cache is far smaller than the change of the test.
  connection open() const {
    auto res
      = *connection::open({.path = path, .create = true, .cache_kib = 64});
    EXPECT_TRUE(res.run("PRAGMA synchronous=OFF;PRAGMA journal_mode=MEMORY"));
    return res;
  }

  std::string bytes_after_the_hole() const {
    std::ifstream in{path};
    in.seekg(static_cast<std::streamoff>(hole_bytes));
    return {std::istreambuf_iterator<char>{in}, {}};
  }

  test::temp_folder folder;
  std::string path = folder / "large.db";
  std::uint64_t hole_bytes = (GetParam() << 24) * page_bytes;
};

} // namespace

INSTANTIATE_TEST_SUITE_P(kinds, large_file_test, testing::Values(2, 5, 10, 13));

TEST_P(large_file_test, leaves_no_fragments_and_changes_no_overflow_page) {
  auto db = open();
  std::minstd_rand random{1};
  // The bytes 1 make an overflow page look like one with unused bytes.
  const std::string kept(8'000, '\1');
  const auto insert = [&](std::int64_t key, std::string_view text) {
    return statement{db, "INSERT INTO t VALUES(?, ?)"}.bind(key, text).run();
  };
  ASSERT_TRUE(db.run("BEGIN"));
  for (std::int64_t i = 1; i <= 12'000; ++i)
    ASSERT_TRUE(insert(i, std::string(random() % 200, '.')
                            + (random() % 5 == 0 ? "kept" : "secret")));
  ASSERT_TRUE(db.run("COMMIT;BEGIN"));
  ASSERT_TRUE(db.overwriting([&] {
    auto done = db.run("DELETE FROM t WHERE b LIKE '%secret'");
    for (std::int64_t i = 1; done && i <= 300; ++i)
      done = insert(-i, kept);
    return done;
  }));
  ASSERT_TRUE(db.run("COMMIT"));
  const auto bytes = bytes_after_the_hole();
  EXPECT_TRUE(bytes.contains("kept"));
  EXPECT_FALSE(bytes.contains("secret"));
  EXPECT_EQ(*open().number("SELECT count(*) FROM t WHERE b = '" + kept + "'"),
            300);
}

} // namespace jindou::storage
