#include "actors/pools/key_table.hpp"
#include "tests/support/seed.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <map>
#include <memory>
#include <random>
#include <string>

namespace jindou::actors {

namespace {

struct indexed_item {
  std::string key;
};

} // namespace

/// Many keys share a hash, and the hashes lie around the end of the table.
TEST(key_table_test, finds_what_a_map_finds_while_keys_come_and_go) {
  std::mt19937 random{test::drawn_seed()};
  key_table<indexed_item> aut;
  std::map<std::string, const indexed_item*> model;
  for (int i = 0; i < 5'000; ++i) {
    const std::size_t number = random() % 100;
    const auto key = std::to_string(number);
    const auto hash = (number % 16 * 3) - 20;
    const auto known = model.find(key);
    ASSERT_EQ(aut.find(hash, key),
              known == model.end() ? nullptr : known->second);
    if (known == model.end()) {
      model[key]
        = &aut.add(hash, std::make_unique<indexed_item>(indexed_item{key}));
    } else {
      ASSERT_EQ(aut.take(hash, key).get(), known->second);
      model.erase(known);
    }
    ASSERT_EQ(aut.size(), model.size());
  }
  std::map<std::string, const indexed_item*> visited;
  aut.for_each([&](const indexed_item& x) { visited[x.key] = &x; });
  EXPECT_EQ(visited, model);
}

} // namespace jindou::actors
