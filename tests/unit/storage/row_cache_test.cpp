#include "storage/state/overlays/row_cache.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

struct row_cache_test : testing::Test {
  static constexpr std::size_t bytes_max = 64 << 10;

  static std::vector<row_values> rows_of(const std::string& name,
                                         const std::vector<int>& numbers) {
    std::vector<row_values> res;
    res.reserve(numbers.size());
    for (const auto x : numbers)
      res.push_back({name, std::int64_t{x}, byte_vector(2, std::byte{7})});
    return res;
  }

  void add(const std::string& name, const std::vector<int>& numbers) {
    cache.add(table, row_values{name}, rows_of(name, numbers));
  }

  /// Returns the numbers in the rows, "?" or "large".
  std::string find(const std::string& name) {
    std::string res;
    const auto found = cache.find(table, row_values{name}, [&](auto& row) {
      const auto number = static_cast<int>(std::get<std::int64_t>(row.at(1)));
      EXPECT_EQ(row, rows_of(name, {number})[0]);
      res += std::to_string(number);
      row.clear();
      return number != 0;
    });
    if (found == row_cache::outcome::visited)
      return "(" + res + ")";
    return found == row_cache::outcome::unknown ? "?" : "large";
  }

  row_cache cache{bytes_max};
  row_cache::table_number table = cache.new_table();
};

} // namespace

TEST_F(row_cache_test, keeps_the_rows_of_a_prefix_or_that_it_has_none) {
  add("a", {-1, 2});
  add("ab", {});
  EXPECT_EQ(find("a") + find("ab") + find(""), "(-12)()?");
  table = cache.new_table();
  EXPECT_EQ(find("a"), "?");
}

TEST_F(row_cache_test, ends_a_visit_when_the_visitor_has_enough) {
  add("a", {-1, 0, 1});
  EXPECT_EQ(find("a"), "(-10)");
}

TEST_F(row_cache_test, does_not_take_a_whole_key_for_its_prefix) {
  cache.add(table, row_values{"a", std::int64_t{1}}, rows_of("a", {1}));
  EXPECT_EQ(find("a"), "?");
}

TEST_F(row_cache_test, follows_the_changes_of_the_rows_that_it_knows) {
  add("a", {1});
  for (const auto* name : {"a", "b"})
    cache.update(table, row_values{name}, rows_of(name, {200}));
  EXPECT_EQ(find("a") + find("b"), "(200)?");
  cache.forget(table, row_values{"a"});
  EXPECT_EQ(find("a"), "?");
}

TEST_F(row_cache_test, remembers_only_that_a_long_list_is_too_large) {
  add("a", std::vector<int>(1'000, 1));
  cache.forget(table, row_values{"a"});
  EXPECT_EQ(find("a"), "large");
  EXPECT_LT(cache.bytes(), 256U);
}

TEST_F(row_cache_test, loses_few_entries_while_it_has_room) {
  auto known = 0;
  for (auto i = 1; i <= 500; ++i)
    add(std::to_string(i), {i});
  for (auto i = 1; i <= 500; ++i)
    known += find(std::to_string(i)) == "(" + std::to_string(i) + ")" ? 1 : 0;
  EXPECT_GE(known, 480);
}

TEST_F(row_cache_test, stays_within_its_memory) {
  for (auto i = 0; i < 20'000; ++i) {
    add(std::to_string(i), std::vector<int>(i < 10'000 ? 0 : i % 100, 1));
    ASSERT_LE(cache.bytes(), bytes_max);
  }
  EXPECT_GT(cache.bytes(), bytes_max * 9 / 10);
}

} // namespace jindou::storage
