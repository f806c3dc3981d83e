#include "storage/chat/history/retention/eraser.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/start/shrink.hpp"
#include "storage/state/formats/erasure_row.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

/// Creates a log of 3,000 rows in about 100 pages.
struct eraser_test : testing::Test {
  eraser_test() {
    EXPECT_EQ(node.open(), "");
    node.run(node.message("live"));
    node.close();
    db = node.connect();
    EXPECT_TRUE(db.use_wal());
    EXPECT_TRUE(db.run("PRAGMA synchronous=OFF; WITH n(i) AS (SELECT 2 UNION "
                       "ALL SELECT i + 1 FROM n WHERE i < 3000) INSERT INTO "
                       "log SELECT i, zeroblob(260) FROM n"));
  }

  /// Adds every `stride`th log row from `first` on to the list of rows to
  /// delete, as happens when a channel's messages are removed.
  void release(position first, position stride) {
    std::vector<position> all;
    for (auto pos = first; pos <= 3'000; pos += stride)
      all.insert(all.begin(), pos);
    EXPECT_TRUE(row_writer{db}.put(
      {table::erasure, {++checkpoints, encode_erasure(all)}}));
  }

  /// Runs and commits one eraser step. Returns the number of pages written.
  std::uint32_t step(eraser& x) {
    auto before = db.wal_pages();
    auto next = x.step(32 << 10);
    auto tx = transaction::begin(db);
    EXPECT_TRUE(row_writer{db}.write(next->change) && tx->commit());
    return db.wal_pages() - before;
  }

  std::uint32_t sweep() {
    eraser x{db, nullptr};
    std::uint32_t res = 0;
    for (x.begin(); x.busy();) {
      auto pages = step(x);
      EXPECT_LE(pages, 12U);
      res += pages;
    }
    EXPECT_EQ(*db.number("SELECT count(*) FROM erasure"), 0);
    return res;
  }

  std::int64_t rows() const {
    return *node.connect().number("SELECT count(*) FROM log");
  }

  test::member_store node;
  connection db;
  std::int64_t checkpoints = 0;
};

} // namespace

TEST_F(eraser_test, writes_a_page_for_many_rows_however_channels_are_mixed) {
  for (position channel = 0; channel < 1'500; ++channel)
    release(2 + channel * 37 % 1'500, 1'500);
  EXPECT_LT(sweep(), 400U);
  EXPECT_EQ(rows(), 1);
}

TEST_F(eraser_test, takes_small_steps_where_each_row_has_a_page_of_its_own) {
  release(50, 50);
  sweep();
  EXPECT_EQ(rows(), 2'940);
}

TEST_F(eraser_test, leaves_newly_released_rows_to_the_next_sweep) {
  release(2, 2);
  eraser x{db, nullptr};
  x.begin();
  step(x);
  release(3, 2);
  while (x.busy())
    step(x);
  EXPECT_EQ(rows(), 1'500);
  sweep();
  EXPECT_EQ(rows(), 1);
}

TEST_F(eraser_test, spares_an_entry_that_is_not_trimmed) {
  release(1, 3'000);
  sweep();
  EXPECT_EQ(rows(), 3'000);
}

TEST_F(eraser_test, ignores_a_corrupt_erasure_row) {
  release(2, 3'000);
  node.sql("UPDATE erasure SET b = CAST(b || x'01' AS BLOB)");
  release(9, 3'000);
  sweep();
  EXPECT_EQ(rows(), 2'999);
}

TEST_F(eraser_test, is_finished_by_a_shrink) {
  release(2, 1);
  db = {};
  ASSERT_TRUE(shrink(node.folder.path()));
  EXPECT_EQ(rows(), 1);
}

} // namespace jindou::storage
