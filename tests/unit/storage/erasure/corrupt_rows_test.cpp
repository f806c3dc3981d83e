#include "storage/state/formats/expired_seqs.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

// Tests duplicates, the migration and erasure in a store with a corrupt page or
// a corrupt position block.

namespace jindou::storage {

namespace {

struct corrupt_rows_test : testing::Test, test::erasure_world {
  /// Closes the store, and makes the page that holds `text` unreadable.
  void corrupt_page(std::string_view text) {
    ASSERT_TRUE(node.drv.store->look_at_files()); // releases its read lock
    ASSERT_TRUE(node.connect().checkpoint(checkpoint_mode::truncate)->emptied);
    node.close();
    auto at = file("store.db").find(text);
    ASSERT_NE(at, std::string::npos);
    std::fstream{node.tables.path}
      .seekp(static_cast<std::streamoff>(at - (at % small_page_bytes)))
      .put('\xee');
  }

  /// Corrupts a position block. Channel 0 is the log, and channel 1 is "a".
  void corrupt_block(chan_t chan_no, std::uint32_t no) {
    node.compact();
    auto key = std::to_string(ix_key(2, chan_no, no));
    ASSERT_EQ(count("ix WHERE k = " + key), 1);
    node.sql("UPDATE ix SET b = x'00' WHERE k = " + key);
    ASSERT_EQ(node.open(), "");
  }
};

} // namespace

TEST_F(corrupt_rows_test, replays_a_duplicate_of_a_message_in_a_corrupt_page) {
  fill(1, 40);
  node.compact();
  auto retry = message("a", 20);
  corrupt_page("<a20>");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.run(retry).seq, 20U);
  ASSERT_EQ(node.tables.damage->size(), 1U);
  // The node stores this note, and each start reads the row again.
  const damaged_row note{table::log, number(node.tables.damage->positions()[0]),
                         "x"};
  node.sql("INSERT INTO store_meta VALUES('" + name_of(note) + "', 'x')");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.report.damaged.size(), 1U);
  std::vector<slot_id> changed;
  auto again = apply(node.replica(), retry, node.last_at, changed);
  ASSERT_TRUE(again);
  EXPECT_TRUE(again->duplicate);
  EXPECT_EQ(again->seq, 20U);
}

TEST_F(corrupt_rows_test, finds_tombstones_of_format_5_after_a_corrupt_page) {
  fill(1, 40);
  command::append_message tombstone;
  tombstone.chan_no = 1;
  tombstone.flags = command::append_flags::expired;
  EXPECT_EQ(run(tombstone).seq, 41U);
  run(command::log_trim{2});
  node.compact();
  node.sql("DROP TABLE expired; ALTER TABLE channel DROP expired; "
           "DROP TABLE revision; DROP TABLE edit_request; "
           "DROP TABLE erasure; PRAGMA user_version = 5");
  corrupt_page("<a20>");
  ASSERT_EQ(node.open(), "");
  auto& row = (*node.replica().channels().find(1))->row;
  EXPECT_EQ(row.expired, 1U);
  EXPECT_TRUE(*(expired_seqs{node.replica().rows(), row}.contains(41)));
}

TEST_F(corrupt_rows_test, erases_although_a_corrupt_page_prevents_packing) {
  raise_level();
  send("b", 1);
  command::marks_put marks;
  marks.receipts.push_back({1, "stranger", 1});
  for (int i = 1; i <= 70; ++i) {
    send("a", i);
    run(marks);
  }
  hide("b");
  remove();
  node.compact();
  corrupt_page("<a20>");
  ASSERT_EQ(node.open(), "");
  // A scan of the whole log would fail at the corrupt page.
  const auto in_first_page = [this](const std::string& text) {
    return count("log WHERE pos < 16 AND instr(rec, CAST('" + text
                 + "' AS BLOB))");
  };
  ASSERT_EQ(in_first_page("<b1>"), 1);
  sweep();
  EXPECT_EQ(in_first_page("<b1>"), 0);
  EXPECT_EQ(in_first_page("<a1>"), 1);
}

TEST_F(corrupt_rows_test, erases_the_messages_of_a_corrupt_channel_block) {
  fill(1, 140);
  corrupt_block(1, 1);
  hide("a", 100);
  erase();
  EXPECT_EQ(rows_with("<a"), 40) << "the block's other messages remain";
  EXPECT_EQ(rows_with("<a101>"), 1);
  hide("a");
  erase();
  EXPECT_EQ(rows_with("<a"), 0);
  EXPECT_EQ(rows_with("<b"), 140);
}

TEST_F(corrupt_rows_test, passes_a_corrupt_block_while_more_trims_are_due) {
  fill(1, 70);
  corrupt_block(1, 0);
  hide("a");
  for (std::uint32_t seq = 1; seq <= 4; ++seq) {
    hide("b", seq);
    retain();
  }
  EXPECT_EQ((*node.replica().channels().find(1))->row.removed_to, 70U);
}

TEST_F(corrupt_rows_test, erases_the_duplicates_of_a_corrupt_log_block) {
  fill(1, 5);
  send("a", 1);
  send("b", 1);
  fill(6, 40);
  corrupt_block(0, 0);
  hide("a");
  erase();
  EXPECT_EQ(rows_with("<a"), 0);
  EXPECT_EQ(rows_with("<b"), 40);
}

TEST_F(corrupt_rows_test, keeps_messages_that_only_the_journal_lists) {
  fill(1, 40);
  node.state_checkpoint();
  node.sql("UPDATE ix SET b = x'00'");
  run(command::log_trim{70});
  node.state_checkpoint();
  ASSERT_EQ(count("erasure"), 1);
  sweep();
  EXPECT_EQ(rows_with("<a") + rows_with("<b"), 80);
}

TEST_F(corrupt_rows_test, keeps_messages_that_no_readable_block_lists) {
  fill(1, 70);
  corrupt_block(0, 0);
  corrupt_block(1, 0);
  corrupt_block(2, 0);
  hide("a");
  erase();
  EXPECT_EQ(rows_with("<a"), 0);
  EXPECT_EQ(rows_with("<b"), 70);
}

TEST_F(corrupt_rows_test, erases_expired_messages_of_corrupt_blocks) {
  for (int i = 1; i <= 140; ++i)
    send("a", i, i == 30 || i == 100 ? 1 : 0);
  corrupt_block(1, 0);
  corrupt_block(0, 1);
  terms.expire = true;
  terms.now += 1'000;
  erase();
  EXPECT_EQ(rows_with("<a30>"), 0);
  EXPECT_EQ(rows_with("<a100>"), 0);
  EXPECT_EQ(rows_with("<a"), 138);
}

} // namespace jindou::storage
