#include "storage/backup/restore/group_spool.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <random>
#include <string>
#include <vector>

namespace jindou::storage::backup_log {

namespace {

struct group_spool_test : testing::Test {
  static constexpr std::size_t groups = 3;
  static constexpr std::size_t record_bytes_max = 2'000;

  static std::string text_of_digest(const state_digest& x) {
    return std::to_string(x.group) + ' ' + std::to_string(x.index) + ' '
           + std::to_string(x.digest);
  }

  void add_random_item(std::mt19937& random) {
    const auto group = static_cast<group_id>(random() % groups);
    if (const state_digest x{group, random(), random()}; random() % 10 == 0) {
      wanted[group].push_back(text_of_digest(x));
      ASSERT_TRUE(spool.add(x));
      return;
    }
    const byte_vector rec(1 + (random() % record_bytes_max),
                          static_cast<std::byte>(random()));
    wanted[group].emplace_back(as_text(rec));
    ASSERT_TRUE(spool.add(entry_run{group, 1, 0, {shared_bytes{rec}}}));
  }

  /// Neither the memory nor the disk may hold more than the constants allow.
  void expect_limits() const {
    std::uint64_t on_disk = 0;
    for (const auto& x : std::filesystem::directory_iterator{dir.path()}) {
      on_disk += x.file_size();
      EXPECT_LT(x.file_size(), spool.file_bytes + (2 * spool.buffer_bytes));
    }
    EXPECT_LE(on_disk, spool.bytes());
    EXPECT_LT(spool.bytes() - on_disk, groups * spool.buffer_bytes);
  }

  std::vector<std::string> take_all(group_id group) {
    std::vector<std::string> res;
    const auto note = [&res](std::string_view x) {
      res.emplace_back(x);
      return result<void>{};
    };
    const group_spool::visitor visit{
      [&](byte_span x) { return note(as_text(x)); },
      [&](const state_digest& x) { return note(text_of_digest(x)); }};
    while (spool.has(group) && spool.take_some(group, visit))
      expect_limits();
    return res;
  }

  test::temp_folder dir;
  group_spool spool{dir.path(), groups};
  std::vector<std::vector<std::string>> wanted{groups};
};

} // namespace

TEST_F(group_spool_test, keeps_the_order_of_each_group_within_its_limits) {
  std::mt19937 random{1};
  for (int i = 0; i < 10'000; ++i)
    add_random_item(random);
  ASSERT_TRUE(spool.add(state_digest{groups, 1, 1}));
  expect_limits();
  for (group_id group = 0; group < groups; ++group)
    EXPECT_TRUE(take_all(group) == wanted[group]) << group;
  EXPECT_EQ(spool.bytes(), 0U);
  EXPECT_TRUE(std::filesystem::is_empty(dir.path()));
}

TEST_F(group_spool_test, reports_a_file_that_is_short) {
  const byte_vector rec(group_spool::buffer_bytes);
  ASSERT_TRUE(spool.add(entry_run{1, 1, 0, {shared_bytes{rec}}}));
  std::filesystem::resize_file(*std::filesystem::directory_iterator{dir.path()},
                               100);
  EXPECT_FALSE(spool.take_some(1, {}));
}

} // namespace jindou::storage::backup_log
