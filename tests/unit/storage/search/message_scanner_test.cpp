#include "messages/basics/id_generator.hpp"
#include "storage/chat/search/message_scanner.hpp"
#include "tests/support/entry_maker.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::test {
namespace {

/// The log has one entry per millisecond. The position of a row is its index.
struct message_scanner_test : testing::Test {
  using indexes = std::vector<record::log_index>;

  void SetUp() override {
    db = *storage::connection::open(
      {.path = folder / "store.db", .create = true});
    ASSERT_TRUE(db.run("CREATE TABLE log(pos INTEGER PRIMARY KEY, rec BLOB);"
                       "BEGIN"));
  }

  byte_vector record_of(std::string_view number, message_id id) {
    last_id = ids.next(static_cast<std::int64_t>(++make.head().log_time));
    command::append_message x;
    x.message_id = id != 0 ? id : last_id;
    x.chan_no = 1;
    x.client_msg_no = number;
    x.payload = payload;
    return make({x});
  }

  record::log_index add(std::string_view number, int count = 1,
                        message_id id = 0) {
    storage::statement row{db, "INSERT INTO log VALUES (?, ?)"};
    for (int i = 0; i < count; ++i) {
      const auto rec = record_of(number, id);
      EXPECT_TRUE(row.bind(make.head().index, byte_span{rec}).run());
    }
    return make.head().index;
  }

  /// Adds a message whose log row is erased.
  record::log_index add_revised(std::string_view number, bool deleted) {
    EXPECT_TRUE(db.run(
      "CREATE TABLE IF NOT EXISTS replica AS SELECT 3 AS rep, 1 AS grp;"
      "CREATE TABLE IF NOT EXISTS revision(k, seq, entry, deleted, rec)"));
    const auto rec = record_of(number, 0);
    storage::statement row{
      db, "INSERT INTO revision VALUES ((3 << 26) + 1, ?1, ?1, ?2, ?3)"};
    EXPECT_TRUE(
      row.bind(make.head().index, deleted ? 1 : 0, byte_span{rec}).run());
    return make.head().index;
  }

  /// Follows the cursor to the end.
  indexes find_all(message_scan x, bool has_time) {
    indexes res;
    for (pages = 1; pages < 1'000; ++pages) {
      const auto page
        = *storage::scan_messages(db, x, [=] { return has_time; });
      EXPECT_LE(page.candidates.size(), x.candidates_max);
      for (const auto& one : page.candidates) {
        EXPECT_EQ(one.group, 1U);
        res.push_back(one.index);
      }
      if (!page.next)
        return res;
      x.from = *page.next;
    }
    ADD_FAILURE() << "the scan does not end";
    return res;
  }

  temp_folder folder;
  storage::connection db;
  entry_maker make;
  id_generator ids{1, 0};
  message_id last_id = 0;
  std::string payload;
  int pages = 0;
};

TEST_F(message_scanner_test, finds_nothing_in_an_empty_log) {
  EXPECT_EQ(find_all({"n", 7}, true), indexes{});
}

TEST_F(message_scanner_test, finds_a_number_newest_first_on_any_page) {
  const auto first = add("n");
  add("nn", 5'000);
  const auto last = add("n", 2);
  const indexes all{last, last - 1, first};
  EXPECT_EQ(find_all({"n", 0, {}, 20}, true), all);
  EXPECT_EQ(pages, 1);
  EXPECT_EQ(find_all({"n", 0, {}, 20}, false), all);
  EXPECT_GT(pages, 2);
  EXPECT_EQ(find_all({"n", 0, {}, 1}, true), all);
  EXPECT_EQ(pages, 3);
}

TEST_F(message_scanner_test, finds_an_id_by_its_time) {
  add("a", 100);
  const auto index = add("b");
  const auto id = last_id;
  add("c", 8'000);
  const auto page = *storage::scan_messages(db, {"", id}, [] { return true; });
  EXPECT_EQ(page.candidates, (std::vector<message_candidate>{{1, index}}));
  EXPECT_LT(page.rows_read, 3'000U);
  // The candidate may be a duplicate, so the scan can go on, and it ends.
  EXPECT_EQ(find_all({"", id}, true).back(), index);
}

TEST_F(message_scanner_test, finds_an_imported_id_with_any_time) {
  const message_id id = INT64_MAX;
  const auto index = add("old", 1, id);
  add("new", 3'000);
  EXPECT_EQ(find_all({"", id}, false), indexes{index});
}

TEST_F(message_scanner_test, reads_large_rows_in_short_slices) {
  payload.assign(700'000, 'x');
  const auto last = add("n", 14);
  const auto all = find_all({"n", 0, {}, 20}, false);
  ASSERT_EQ(all.size(), 14U);
  EXPECT_EQ(all.front(), last);
  EXPECT_GT(pages, 2);
}

TEST_F(message_scanner_test, finds_edited_messages_and_no_tombstones) {
  const auto first = add_revised("n", false);
  add_revised("n", true);
  const auto second = add_revised("n", false);
  const auto plain = add("n");
  EXPECT_EQ(find_all({"n"}, true), (indexes{first, second, plain}));
}

TEST_F(message_scanner_test, skips_corrupt_rows) {
  const auto good = add("n");
  add("n", 2);
  ASSERT_TRUE(db.run("UPDATE log SET rec = x'02' WHERE pos = 3;"
                     "UPDATE log SET rec = substr(rec, 1, 16) || x'ff' || "
                     "substr(rec, 18) WHERE pos = 4"));
  EXPECT_EQ(find_all({"n"}, true), indexes{good});
}

} // namespace
} // namespace jindou::test
