#include "messages/chat/marks/receipt_tables.hpp"
#include "storage/state/row_journal/row_layer.hpp"
#include "tests/support/seed.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

const auto& layered_table = keyed::description_of<keyed::receipt_row>;

byte_vector run_with(const std::set<row_values>& entries) {
  byte_vector res;
  for (const auto& x : entries)
    append_row_entry(res, layered_table, x);
  end_row_run(res);
  return res;
}

/// Compares a layer over some older rows with a map.
class row_layer_test : public testing::Test {
protected:
  using row_map = std::map<row_values, row_values>;

  /// The values are those at which the order of the encoding could go wrong.
  row_values some_key(std::size_t columns) {
    using namespace std::string_literals;
    constexpr std::array<std::int64_t, 6> numbers{INT64_MIN, -1,  0,
                                                  255,       256, INT64_MAX};
    const std::array texts{""s, "\0"s, "\1"s, "\1\2"s, "\2"s, "a"s, "\xff"s};
    row_values res{numbers[random() % numbers.size()],
                   texts[random() % texts.size()],
                   texts[random() % texts.size()]};
    res.resize(columns);
    return res;
  }

  row_values some_row() {
    auto res = some_key(3);
    res.emplace_back(static_cast<std::int64_t>(random() % 2));
    res.emplace_back(static_cast<std::int64_t>(random()));
    return res;
  }

  static row_values key_in(row_values x) {
    x.resize(std::min<std::size_t>(x.size(), 3));
    return x;
  }

  /// Returns a run, and applies it to `wanted`.
  byte_vector some_run() {
    row_map changes;
    for (auto n = 1 + (random() % 20); n > 0; --n) {
      const auto x
        = random() % 8 != 0 ? some_row() : some_key(1 + (random() % 3));
      changes[key_in(x)] = x;
    }
    std::set<row_values> entries;
    for (const auto& [key, x] : changes) {
      std::erase_if(wanted, [&prefix = key](const auto& old) {
        return keyed::starts_with(old.first, prefix);
      });
      if (x.size() > 3)
        wanted[key] = x;
      entries.insert(x);
    }
    return run_with(entries);
  }

  row_range some_range() {
    const auto fixed = random() % 4;
    row_range res{&layered_table, some_key(random() % 2 == 0 ? fixed : 3),
                  fixed};
    res.skips_start = res.start.size() == 3 && random() % 2 == 0;
    if (random() % 4 == 0)
      res.only = {3, std::int64_t{1}};
    return res;
  }

  static result<void> scan_map(const row_map& all, const row_range& x,
                               const row_visitor& visit) {
    for (auto [key, row] : all)
      if (keyed::starts_with(key, x.prefix()) && key >= x.start
          && x.selects(row) && !visit(row))
        break;
    return {};
  }

  void expect_same_rows(const row_range& x, std::size_t limit) const {
    const auto into = [limit](std::vector<row_values>& to) {
      return [&to, limit](row_values& row) {
        to.push_back(std::move(row));
        return to.size() < limit;
      };
    };
    std::vector<row_values> found;
    std::vector<row_values> right;
    const auto below = [&](const auto& f) { return scan_map(older, x, f); };
    ASSERT_TRUE(aut.scan(x, below, into(found)));
    ASSERT_TRUE(scan_map(wanted, x, into(right)));
    ASSERT_EQ(found, right);
  }

  std::mt19937_64 random{test::drawn_seed()};
  row_map older;
  row_map wanted;
  row_layer aut;
};

} // namespace

TEST_F(row_layer_test, shows_the_rows_of_a_map) {
  for (int round = 0; round < 60; ++round) {
    if (round % 6 == 0) {
      older = wanted;
      aut = {};
    }
    std::vector<byte_vector> runs(1 + (random() % 5));
    for (auto& x : runs)
      x = some_run();
    ASSERT_TRUE(aut.add(std::move(runs)));
    for (int i = 0; i < 50; ++i)
      ASSERT_NO_FATAL_FAILURE(
        expect_same_rows(some_range(), 1 + (random() % 40)));
  }
}

TEST(row_entries_test, keeps_its_format) {
  const auto run = run_with(
    {{std::int64_t{2}, "a\1", "b", std::int64_t{0}, std::int64_t{258}},
     {std::int64_t{3}}});
  using namespace std::string_literals;
  EXPECT_EQ(as_text(run).substr(0, run.size() - 4),
            "\11\4\44\2\2a\1\2\0b\0\1\3\1\2\3\0\44\2\3"s);
}

TEST(row_entries_test, rejects_an_invalid_run_with_a_right_checksum) {
  using namespace std::string_literals;
  const auto is_valid = [](const std::string& entries) {
    byte_vector run{as_bytes(entries).begin(), as_bytes(entries).end()};
    end_row_run(run);
    return static_cast<bool>(entries_of_run(run));
  };
  EXPECT_TRUE(is_valid("\4\2\44\1\0\0\1\1"s));
  const std::map<std::string, std::string> invalid{
    {"no entry", ""},
    {"no key", "\0\0"s},
    {"beyond the end", "\4\3\44\1\0\0\1\1"s},
    {"another table", "\2\0\43\1"s},
    {"a short row", "\4\1\44\1\0\0\1"s},
    {"a long row", "\4\3\44\1\0\0\1\1\1"s},
    {"a short key", "\3\3\44\1\0\0\1\1"s},
    {"a long key", "\5\0\44\1\0\0\1"s},
    {"a short number", "\3\0\44\3\1"s},
    {"a leading zero", "\3\0\44\2\0"s},
    {"a text without an end", "\3\0\44\1a"s},
    {"a wrong escape", "\4\0\44\1\1\0"s},
    {"the wrong order", "\3\0\44\2\1\2\0\44\1"s}};
  for (const auto& [what, entries] : invalid)
    EXPECT_FALSE(is_valid(entries)) << what;
}

} // namespace jindou::storage
