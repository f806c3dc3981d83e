#include "messages/tables/feature_rows.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "tests/contract/same_state.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

/// Twelve users who read three groups.
struct reading_twin : twin_driver {
  explicit reading_twin(feature_level level = newest_feature_level) {
    std::vector<byte_vector> records{make.level(level)};
    for (const auto& x : groups) {
      records.push_back(
        make(command::members_add{x, command::list::subscriber, false, uids}));
      command::append_message message;
      message.channel_type = x.type;
      message.channel_id = x.id;
      for (int i = 0; i < 9; ++i)
        records.push_back(make(message));
    }
    run(std::move(records));
  }

  /// Every `step`th user reads all groups up to `seq`.
  void read(std::uint32_t seq, std::size_t step = 1) {
    command::marks_put x;
    for (std::uint32_t no = 0; no < groups.size(); ++no)
      for (std::size_t i = 0; i < uids.size(); i += step) {
        x.receipts.push_back({no + 1, uids[i], seq});
        x.conversations.push_back({uids[i], groups[no], seq, true});
      }
    run(x);
  }

  /// Deletes rows by their key and by a prefix, and adds some of them again.
  void drop_and_read(std::size_t group, std::uint32_t seq) {
    run(keyed::drop_rows<keyed::receipt_row>(groups[group]));
    run(command::conversations_drop{groups[group], {"u1", "u2", "u7"}});
    read(seq, 2 + group);
  }

  std::int64_t count(const std::string& rows) const {
    auto db = *storage::connection::open({.path = tables.path});
    return *db.number("SELECT count(*) FROM " + rows);
  }

  std::vector<channel_key> groups{{2, "g0"}, {2, "g1"}, {2, "g2"}};
  std::vector<std::string> uids{"u0", "u1", "u2", "u3", "u4",  "u5",
                                "u6", "u7", "u8", "u9", "u10", "u11"};
};

/// Crashes after `steps` steps of a compaction. Returns false if it has fewer.
bool crash_in_row_compaction(int steps) {
  reading_twin twin;
  twin.read(1);
  twin.cut();
  twin.fold();
  twin.read(2);
  twin.cut();
  twin.drop_and_read(0, 3);
  twin.cut();
  for (int i = 0; i < steps; ++i) {
    twin.fold_step();
    if (i == 0) {
      twin.drop_and_read(1, 4);
      twin.cut();
      twin.drop_and_read(2, 5); // It stays in the tail.
    }
    expect_same_state(twin);
  }
  const auto has_more = steps == 0 || twin.replica().row_journal().active();
  twin.open();
  expect_same_state(twin);
  twin.cut();
  twin.fold();
  twin.fold();
  EXPECT_EQ(twin.count("row_journal"), 0);
  twin.open();
  expect_same_state(twin);
  return has_more;
}

} // namespace

TEST(store_row_journal_test, a_crash_after_each_step_loses_nothing) {
  auto steps = 0;
  while (crash_in_row_compaction(steps) && !HasFailure())
    ++steps;
  EXPECT_GE(steps, 3);
}

TEST(store_row_journal_test, only_a_compaction_writes_the_tables) {
  reading_twin twin;
  twin.read(1);
  twin.cut();
  EXPECT_EQ(twin.count("row_journal"), 1);
  for (const auto* name :
       {"conversation", "conversation_change", "receipt", "receipt_change"})
    EXPECT_EQ(twin.count(name), 0) << name;
  twin.fold();
  EXPECT_EQ(twin.count("row_journal"), 0);
  for (const auto* name : {"conversation", "conversation_change", "receipt"})
    EXPECT_EQ(twin.count(name), 36) << name;
  EXPECT_EQ(twin.count("receipt_change"), 3);
}

TEST(store_row_journal_test, a_group_below_level_9_writes_the_tables) {
  reading_twin twin{eighth_feature_level};
  twin.read(1);
  twin.cut();
  EXPECT_EQ(twin.count("row_journal"), 0);
  EXPECT_EQ(twin.count("receipt"), 36);
  twin.read(2, 2);
  twin.run(std::vector<byte_vector>{twin.make.newest_level()});
  twin.drop_and_read(0, 3);
  twin.cut();
  EXPECT_EQ(twin.count("row_journal"), 1);
  twin.open();
  expect_same_state(twin);
}

} // namespace jindou::test
