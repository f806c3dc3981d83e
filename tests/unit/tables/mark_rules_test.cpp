#include "storage/chat/marks/apply_marks.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

// Tests the command and the queries for read and delivery marks.

namespace jindou::test {

namespace {

constexpr auto trim_period_start
  = 15'000'000 * storage::mark_rules::trim_period_ms;

/// Applies a mark after `entries` entries, and returns whether it has asked for
/// a trim.
bool asks_for_trim(feature_level level, raft::log_index entries,
                   std::uint64_t period_age_ms) {
  erasure_world x;
  auto& make = x.node.make;
  x.node.run(make.level(level));
  make.head().log_time = trim_period_start + period_age_ms;
  const auto apply = [&x](const byte_vector& rec) {
    std::vector<slot_id> changed;
    EXPECT_TRUE(
      storage::apply(x.node.replica(), rec, ++x.node.last_at, changed));
  };
  while (make.head().index + 1 < entries)
    apply(make.other(record::kind::noop));
  apply(make(command::marks_put{{{1, "ann", 1}}}));
  return x.node.replica().mark().hidden_at != 0;
}

/// Ann, ben and cat have written the messages 1, 2 and 3 of a group.
struct mark_rules_test : testing::Test, erasure_world {
  mark_rules_test() {
    raise_level();
    chan_no
      = run(command::members_add{team, {}, false, {"ann", "ben", "cat", "dan"}})
          .chan_no;
    for (const auto* uid : {"ann", "ben", "cat"})
      write(uid);
  }

  void write(const char* uid) {
    const std::string payload(150, '.');
    command::append_message x;
    x.message_id = node.make.head().index;
    x.chan_no = chan_no;
    x.from_uid = uid;
    x.payload = payload;
    run(x);
  }

  std::uint32_t mark(const char* uid, std::uint32_t read,
                     std::uint32_t delivered = 0) {
    return run(command::marks_put{{{chan_no, uid, read, delivered}}}).changed;
  }

  static std::string text_of(const std::vector<receipt>& all) {
    std::string res;
    for (const auto& x : all)
      res += x.uid + std::to_string(x.read_seq)
             + std::to_string(x.delivered_seq)
             + (x.joined_after == 0 ? "" : ">" + std::to_string(x.joined_after))
             + " ";
    return res;
  }

  std::string receipts(std::uint32_t members_max = 4) {
    return text_of(
      storage::view_of(fetch_receipts{team, members_max, {}, since_join},
                       node.replica())
        ->receipts);
  }

  std::string notified(std::vector<raised_receipt> raised) {
    const auto all = storage::view_of(
      fetch_receipt_senders{team, std::move(raised), {}, since_join},
      node.replica());
    std::string res;
    for (const auto& x : *all)
      res += x.sender + ": " + text_of(x.receipts);
    return res;
  }

  bool is_fully_read(const char* uid, message_seq read_to) {
    return storage::fully_read_of(node.replica(), {uid, team, 0, read_to})
      ->has_value();
  }

  const channel_key team{2, "team"};
  std::uint32_t chan_no = 0;
  bool since_join = false;
};

} // namespace

TEST_F(mark_rules_test, raises_each_position_up_to_the_last_message) {
  EXPECT_EQ(mark("ann", 2) + mark("ben", 0, 9) + mark("cat", 9, 1), 3U);
  EXPECT_EQ(mark("ann", 1, 1) + mark("ben", 0, 2), 0U);
  EXPECT_EQ(mark("ben", 1), 1U);
  EXPECT_EQ(receipts(), "ann22 ben13 cat33 dan00 ");
  EXPECT_EQ(receipts(3), "");
}

TEST_F(mark_rules_test, skips_only_the_marks_that_it_cannot_store) {
  const auto done = run(command::marks_put{
    {{chan_no, "eve", 1}, {0, "ann", 1}, {99, "ann", 1}, {chan_no, "dan", 1}},
    {{"", team, 1, true}, {"ann", team, 1, false}}});
  EXPECT_EQ(done.error, errc::none);
  EXPECT_EQ(done.changed, 1U);
  hide("team");
  EXPECT_EQ(mark("ann", 3), 0U);
}

TEST_F(mark_rules_test, hides_the_receipt_of_a_former_member) {
  mark("dan", 2);
  run(command::members_remove{team, {}, {"dan"}});
  EXPECT_EQ(mark("dan", 3), 0U);
  EXPECT_EQ(receipts(), "ann00 ben00 cat00 ");
  run(command::members_add{team, {}, false, {"dan"}});
  EXPECT_EQ(receipts(), "ann00 ben00 cat00 dan22 ");
}

TEST_F(mark_rules_test, never_lowers_a_conversation) {
  const auto read = [this](std::uint32_t seq) {
    return run(command::marks_put{{}, {{"dan", team, seq, true}}}).changed;
  };
  EXPECT_EQ(read(2), 1U);
  EXPECT_EQ(read(1) + read(2), 0U);
  EXPECT_EQ(read(3), 1U);
}

TEST_F(mark_rules_test, names_only_the_senders_of_the_passed_messages) {
  EXPECT_EQ(notified({{{"dan", 1, 1}}}), "ann: dan11 ");
  EXPECT_EQ(notified({{{"dan", 1, 3}, 0, 2}}), "ann: dan13 cat: dan13 ");
  EXPECT_EQ(notified({{{"ann", 2, 2}}, {{"cat", 2, 2}, 1, 1}}),
            "ben: ann22 cat22 ");
  run(command::members_remove{team, {}, {"ann"}});
  EXPECT_EQ(notified({{{"dan", 1, 1}}}), "");
}

TEST_F(mark_rules_test, showed_a_newcomer_as_a_reader_of_hidden_messages) {
  run(command::members_add{team, {}, false, {"eve"}});
  write("dan");
  mark("eve", 3, 4);
  EXPECT_EQ(receipts(5), "ann00 ben00 cat00 dan00 eve34 ");
  since_join = true;
  EXPECT_EQ(receipts(5), "ann00 ben00 cat00 dan00 eve04>3 ");
  EXPECT_EQ(notified({{{"eve", 3, 3}}}), "");
  EXPECT_EQ(notified({{{"eve", 4, 4}}}), "dan: eve44>3 ");
}

TEST_F(mark_rules_test, finds_the_senders_of_a_long_range) {
  for (auto i = 0; i < 60; ++i)
    write("cat");
  EXPECT_EQ(notified({{{"dan", 63, 63}, 1, 1}}), "ben: dan6363 cat: dan6363 ");
}

TEST_F(mark_rules_test, knows_when_nothing_is_unread) {
  EXPECT_TRUE(is_fully_read("dan", 3) && is_fully_read("cat", 0));
  EXPECT_FALSE(is_fully_read("ben", 2) || is_fully_read("eve", 3));
}

TEST(mark_trims_test, wait_for_the_start_of_a_period) {
  EXPECT_TRUE(asks_for_trim(fifth_feature_level, 256, 4'999));
  EXPECT_FALSE(asks_for_trim(fifth_feature_level, 256, 5'000));
  EXPECT_FALSE(asks_for_trim(fifth_feature_level, 255, 0));
}

TEST(mark_trims_test, do_not_wait_below_the_fifth_level) {
  EXPECT_TRUE(asks_for_trim(fourth_feature_level, 256, 5'000));
  EXPECT_FALSE(asks_for_trim(fourth_feature_level, 255, 5'000));
}

TEST(mark_trims_test, do_not_wait_in_a_long_log) {
  EXPECT_TRUE(asks_for_trim(fifth_feature_level, 16'384, 5'000));
}

TEST_F(mark_rules_test, frees_the_pages_between_the_messages) {
  constexpr auto messages = storage::mark_rules::entries_per_trim;
  const command::marks_put nothing{{10, {chan_no, "stranger", 1}}};
  node.make.head().log_time = trim_period_start;
  for (std::size_t i = 0; i < messages; ++i) {
    write("ann");
    run(nothing);
  }
  const auto used_pages = [this] {
    node.compact();
    return *node.connect().number("PRAGMA page_count")
           - *node.connect().number("PRAGMA freelist_count");
  };
  const auto before = used_pages();
  erase();
  EXPECT_LE(rows_with("stranger"), 1);
  EXPECT_EQ(rows_with(std::string(150, '.')), std::int64_t{messages} + 3);
  // The marks had 9 pages. Without packing, none of them becomes free.
  EXPECT_LE(used_pages(), before - 6);
}

} // namespace jindou::test
