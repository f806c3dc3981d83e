#include "storage/state/overlays/row_cache.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace jindou::storage {

namespace {

struct row_cache_test : testing::Test {
  static keyed::row_values row_of(std::string name, std::int64_t number) {
    return {std::move(name), number, byte_vector(2, std::byte{7})};
  }

  void add(const keyed::row_values& row) {
    cache.add(table, std::span{row}.first(1), &row);
  }

  /// Returns the number in a row, "none" or "unknown".
  std::string find(const std::string& name) {
    row_cache::known_row row;
    if (!cache.find(table, keyed::row_values{name}, row))
      return "unknown";
    if (!row)
      return "none";
    const auto number = std::get<std::int64_t>(row->at(1));
    EXPECT_EQ(*row, row_of(name, number));
    return std::to_string(number);
  }

  /// It has room for two rows.
  row_cache cache{0};
  row_cache::table_number table = cache.new_table();
};

} // namespace

TEST_F(row_cache_test, keeps_the_newest_rows) {
  add(row_of("a", 1));
  add(row_of("ab", -2));
  EXPECT_EQ(find("a") + find("ab") + find(""), "1-2unknown");
  add(row_of("c", 3));
  EXPECT_EQ(find("a") + find("ab") + find("c"), "unknown-23");
  table = cache.new_table();
  EXPECT_EQ(find("c"), "unknown");
}

TEST_F(row_cache_test, follows_the_changes_of_the_rows_that_it_knows) {
  add(row_of("a", 1));
  for (const auto& row : {row_of("a", 2), row_of("b", 2)})
    cache.update(table, std::span{row}.first(1), &row);
  EXPECT_EQ(find("a") + find("b"), "2unknown");
  cache.update(table, keyed::row_values{"a"}, nullptr);
  EXPECT_EQ(find("a"), "none");
}

TEST_F(row_cache_test, forgets_a_row_that_becomes_too_large) {
  add(row_of("a", 1));
  auto row = row_of("a", 2);
  row.back() = byte_vector(1'000);
  cache.update(table, std::span{row}.first(1), &row);
  EXPECT_EQ(find("a"), "unknown");
}

} // namespace jindou::storage
