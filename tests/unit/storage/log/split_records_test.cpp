#include "storage/schema/log_tables.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <random>

// Tests the records that the view `log` keeps in two tables.

namespace jindou::storage {

namespace {

/// The store is that of a new cluster member, so it has no view until
/// `raise_level`.
struct split_records_test : testing::Test, test::erasure_world {
  explicit split_records_test(std::uint32_t page_bytes = small_page_bytes)
      : erasure_world(page_bytes) {
    // nop
  }

  /// Returns a job that appends a record of each size, with random payloads.
  log_job job_of(const std::vector<std::size_t>& sizes) {
    log_job res;
    res.group = 1;
    test::entry_maker spare{1};
    const auto least = spare(node.group_message("a", "1", "", 0)).size();
    for (const auto size : sizes) {
      std::string payload(size - least, '\0');
      for (auto& x : payload)
        x = static_cast<char>(random());
      add(node.make(node.group_message("a", "1", payload, 0)), res);
    }
    return res;
  }

  void add(byte_vector rec, log_job& to) {
    const auto h = record::peek(rec);
    to.append.push_back(
      {h.index, h.term, h.kind, shared_bytes{std::move(rec)}});
    node.drv.vote(to);
  }

  /// Returns a job whose entry migrates the store. Unlike `raise_level`, it
  /// needs no applied entries before it.
  log_job upgrade() {
    auto res = job_of({});
    add(node.make.newest_level(), res);
    return res;
  }

  /// Returns the bytes by which each of many records lets the store grow.
  std::int64_t space_of(std::size_t size) {
    constexpr std::int64_t records = 280;
    const auto bytes = [this] {
      return *node.connect().number("SELECT page_count * page_size FROM "
                                    "pragma_page_count, pragma_page_size");
    };
    const auto before = bytes();
    EXPECT_TRUE(node.drv.flush({job_of(std::vector(records, size))}));
    return (bytes() - before) / records;
  }

  /// Sends a message that has its name in both parts of its record.
  void send_split(const std::string& to, int number) {
    const auto name = "<" + to + std::to_string(number) + ">";
    node.run(node.make(node.group_message(
      to, name, name + std::string(1'100, '.') + name + "end", 0)));
  }

  std::minstd_rand random{1};
};

struct unsplit_records_test : split_records_test {
  unsplit_records_test() : split_records_test(test::large_page_bytes) {
    // nop
  }
};

} // namespace

TEST_F(split_records_test, reads_records_of_every_size_as_they_were_written) {
  std::vector<std::size_t> sizes;
  for (std::size_t size = 950; size <= 2'100; ++size)
    sizes.push_back(size);
  const auto old = job_of(sizes);
  ASSERT_TRUE(node.drv.flush({old}));
  ASSERT_TRUE(node.drv.flush({upgrade()}));
  ASSERT_EQ(count("log_part"), 0);
  const auto fresh = job_of(sizes);
  ASSERT_TRUE(node.drv.flush({fresh}));
  EXPECT_EQ(count("log_part"),
            std::ranges::count_if(sizes, schema::is_split_by_log_view));
  ASSERT_EQ(node.open(), "");
  const auto& tail = node.start().tail;
  ASSERT_EQ(tail.size(), (2 * sizes.size()) + 1);
  for (const auto* job : {&old, &fresh})
    for (const auto& x : job->append)
      ASSERT_TRUE(std::ranges::equal(
        record::body_of(x.bytes.span()),
        record::body_of(
          tail[x.index - tail[0].entry.index].entry.bytes.span())))
        << x.bytes.size();
}

TEST_F(split_records_test, keeps_a_message_of_1_kib_in_less_than_1_3_kib) {
  raise_level();
  EXPECT_LT(space_of(1'150), 1'330);
}

TEST_F(split_records_test, gives_no_size_more_space_than_a_plain_table_does) {
  const std::array<std::size_t, 9> sizes{254,   826,   1'000, 1'001, 1'008,
                                         1'500, 2'000, 2'001, 4'222};
  std::map<std::size_t, std::int64_t> plain;
  for (const auto x : sizes)
    plain[x] = space_of(x);
  ASSERT_TRUE(node.drv.flush({upgrade()}));
  for (const auto x : sizes)
    EXPECT_LE(space_of(x), plain[x] * 105 / 100) << x;
}

TEST_F(unsplit_records_test, appends_whole_records_to_large_pages) {
  raise_level();
  send_split("a", 1);
  EXPECT_EQ(count("log_part"), 0);
}

TEST_F(split_records_test, erases_both_parts_and_keeps_their_neighbours) {
  raise_level();
  command::marks_put marks;
  marks.receipts.push_back({1, "stranger", 1});
  for (int i = 1; i <= 150; ++i) {
    send_split("gone", i);
    send_split("kept", i);
    run(marks); // The eraser packs the rows between these.
  }
  ASSERT_EQ(count("log_part"), 300);
  ASSERT_TRUE(files_hold("<gone70>..."));
  ASSERT_TRUE(files_hold("<gone70>end"));
  hide("gone");
  erase();
  for (int i = 1; i <= 150; ++i)
    for (const auto* part : {">...", ">end"})
      ASSERT_FALSE(files_hold("<gone" + std::to_string(i) + part)) << i << part;
  EXPECT_EQ(count("log_part"), 150);
  EXPECT_EQ(count("log WHERE length(rec) > 1100"), 150);
}

TEST_F(split_records_test, erases_the_part_of_a_corrupt_row) {
  raise_level();
  send_split("a", 1);
  node.compact();
  node.sql("UPDATE log_row SET rec = x'00' WHERE rec >= x'ff'");
  ASSERT_EQ(count("log_part"), 1);
  hide("a");
  erase();
  EXPECT_EQ(count("log_part"), 0);
}

TEST_F(split_records_test, takes_a_row_without_its_part_as_corrupt) {
  raise_level();
  send_split("a", 1);
  send_split("a", 2);
  node.sql("DELETE FROM log_part WHERE pos < " + std::to_string(node.last_at));
  EXPECT_NE(node.open(), "");
}

TEST_F(split_records_test, cuts_a_suffix_after_a_migration_was_rolled_back) {
  node.drv.options.bytes_max = 2 << 20;
  ASSERT_EQ(node.open(), "");
  send("a", 1);
  const auto last = node.make.head().index;
  const auto migrates = upgrade();
  const auto replaced = job_of({200});
  --node.make.head().index;
  auto too_large = job_of(std::vector<std::size_t>(100, 30'000));
  too_large.cut_from = replaced.append.front().index;
  const auto failed = node.drv.flush({migrates, replaced, too_large});
  ASSERT_FALSE(failed);
  ASSERT_EQ(failed.error().what, fault::full);
  ASSERT_EQ(count("sqlite_master WHERE name = 'log_row'"), 0);
  node.make.head().index = last - 1;
  auto again = job_of({1'150});
  again.cut_from = last;
  ASSERT_TRUE(node.drv.flush({again}));
  EXPECT_EQ(count("log WHERE length(rec) = 1150"), 1);
}

} // namespace jindou::storage
