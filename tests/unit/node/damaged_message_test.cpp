#include "messages/basics/channel_id.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/node/small_node.hpp"

#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

// Tests that a corrupt message affects only that message. Its channel and its
// Raft group keep working, and the node can still start.

namespace jindou {

namespace {

using test::message;
using test::small_node;
using seqs = std::vector<message_seq>;

class damaged_message_test : public testing::Test {
protected:
  /// Sends one message for each number from `first` to `last`. Returns the
  /// result of the last message.
  command::applied send(int first, int last) {
    command::applied res;
    for (auto i = first; i <= last; ++i) {
      auto number = std::to_string(i);
      auto id = 100 + static_cast<std::uint64_t>(i);
      auto got
        = node->propose(chat, {message(id, chat, "ann", number, "text")}).get();
      EXPECT_TRUE(got);
      if (got)
        res = got->front();
    }
    return res;
  }

  void open() {
    node.emplace(folder.path());
    ASSERT_EQ(node->failure(), "");
  }

  /// Runs SQL directly on the store. The node must be stopped.
  void run(const std::string& sql) {
    auto db = storage::connection::open({.path = folder / "store.db"});
    ASSERT_TRUE(db);
    auto done = db->run(sql);
    ASSERT_TRUE(done) << done.error().context;
  }

  /// Corrupts the stored record of message `number` by replacing it with the
  /// SQL expression `record`.
  void corrupt(int number, const std::string& record) {
    auto id = 100 + number;
    run("UPDATE log SET rec = " + record + " WHERE instr(rec, x'"
        + hex_of_id(id) + "') > 0");
  }

  static std::string hex_of_id(int id) {
    char text[17];
    std::snprintf(text, sizeof(text), "%02x00000000000000", id);
    return text;
  }

  void expect_history(const seqs& there, const seqs& missing) {
    auto got = node->read(chat);
    ASSERT_TRUE(got);
    seqs found;
    for (auto& x : got->messages)
      found.push_back(x.seq);
    EXPECT_EQ(found, there);
    EXPECT_EQ(got->missing, missing);
  }

  test::caught_lines quiet;
  test::temp_folder folder;
  const channel_key chat{channel_type::group, "room"};
  std::optional<small_node> node;
};

/// SQL expressions for two kinds of corruption. `changed` replaces the last
/// byte of a record, and `zeroed` overwrites the whole record with zeros.
constexpr auto changed
  = "CAST(substr(rec, 1, length(rec) - 1) || x'55' AS BLOB)";
constexpr auto zeroed = "zeroblob(length(rec))";

} // namespace

TEST_F(damaged_message_test, keeps_the_group_in_service) {
  open();
  send(1, 5);
  node.reset();
  corrupt(2, changed);
  open();
  expect_history({1, 3, 4, 5}, {2});
  EXPECT_EQ(send(6, 6).seq, 6U);
  auto again = send(2, 2);
  EXPECT_TRUE(again.duplicate) << "sent again, it is stored already";
  EXPECT_EQ(again.seq, 2U);
  expect_history({1, 3, 4, 5, 6}, {2});
}

TEST_F(damaged_message_test, does_not_fail_a_start_that_finds_it) {
  for (auto how : {changed, zeroed}) {
    open();
    auto n = static_cast<int>(send(1, 5).seq);
    node.reset();
    corrupt(2, how);
    run("UPDATE store_meta SET value = 0 WHERE name = 'clean_pos'");
    open();
    EXPECT_EQ(node->report().damaged.size(), 1U);
    expect_history({1, 3, 4, 5}, {2});
    EXPECT_EQ(send(n + 1, n + 1).seq, 6U);
    node.reset();
    open();
    ASSERT_EQ(node->report().damaged.size(), 1U) << "a backup has to know";
    EXPECT_EQ(node->report().damaged[0].what.substr(0, 18),
              "an entry of group ");
    node.reset();
    std::filesystem::remove_all(folder.path());
  }
}

TEST_F(damaged_message_test, restores_a_group_quarantined_for_one_message) {
  open();
  send(1, 5);
  node.reset();
  corrupt(2, changed);
  // Mark the replicas as out of service (quarantined), as an earlier version
  // did for a corrupt message.
  run("UPDATE replica SET state = 4");
  open();
  expect_history({1, 3, 4, 5}, {2});
  EXPECT_EQ(send(6, 6).seq, 6U);
}

TEST_F(damaged_message_test, restores_groups_of_the_first_release) {
  namespace fs = std::filesystem;
  fs::copy(fs::path{test::in_source("tests/golden/data-v3/stopped")},
           folder.path());
  run("UPDATE log SET rec = CAST(substr(rec, 1, length(rec) - 1) || x'55' "
      "AS BLOB) WHERE "
      "instr(rec, CAST('good evening' AS BLOB)) > 0;"
      "UPDATE replica SET state = 4");
  open();
  channel_key evening{channel_type::person, person_channel_id("ann", "cem")};
  auto got = node->read(evening);
  ASSERT_TRUE(got);
  EXPECT_EQ(got->missing, seqs{1});
  EXPECT_EQ(got->messages.size() + 1, got->last_seq);
  EXPECT_EQ(send(1, 1).seq, 1U);
}

TEST_F(damaged_message_test, restores_entries_after_the_state_checkpoint) {
  open();
  send(1, 5);
  node.reset();
  open();
  send(6, 9);
  node->kill();
  node.reset();
  // Simulate a quarantined (out of service) group whose log entries lie before
  // `clean_pos`, the position at which a start begins to scan the log.
  run("UPDATE replica SET state = 4; UPDATE store_meta SET value = "
      "(SELECT max(pos) FROM log) WHERE name = 'clean_pos'");
  open();
  expect_history({1, 2, 3, 4, 5, 6, 7, 8, 9}, {});
  // Kill the node before it writes a state checkpoint. The next start must
  // still find all log entries.
  node->kill();
  node.reset();
  open();
  expect_history({1, 2, 3, 4, 5, 6, 7, 8, 9}, {});
}

TEST_F(damaged_message_test, clears_the_corruption_mark_of_an_intact_row) {
  open();
  send(1, 1);
  node.reset();
  run("INSERT INTO store_meta SELECT 'damaged log ' || max(pos), 'x' FROM log");
  open();
  EXPECT_TRUE(node->report().damaged.empty());
}

} // namespace jindou
