#include "storage/state/reads/first_names.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou::storage {
namespace {

using key_set = std::set<channel_key>;

/// Returns a source over `all` that counts the keys that it reads.
first_names::scan counting_scan(const key_set& all, std::size_t& read) {
  return [&all, &read](const auto& from, const auto& visit) {
    for (auto i = all.lower_bound(from); i != all.end(); ++i) {
      ++read;
      if (!visit(*i))
        break;
    }
    return result<void>{};
  };
}

TEST(first_names_test, skips_the_keys_without_the_prefix_in_each_type) {
  key_set all{{1, "m1"}, {2, "m"}, {255, "m\xff"}};
  const auto matches = all;
  for (const auto type : std::vector<std::uint8_t>{1, 2, 7, 255})
    for (int i = 0; i < 1'000; ++i)
      all.insert({type, (i % 2 == 0 ? "a" : "z") + std::to_string(i)});
  std::size_t read = 0;
  first_names page{{0, 255, "m", {}, 10}};
  ASSERT_TRUE(page.add_sorted(counting_scan(all, read)));
  EXPECT_EQ(page.keys(), matches);
  EXPECT_LE(read, 12U);
}

TEST(first_names_test, reads_few_keys_of_later_sources) {
  std::vector<key_set> groups(32);
  for (std::size_t i = 0; i < 10'000; ++i)
    groups[i * 13 % 32].insert({0, std::to_string(10'000 + i)});
  std::size_t read = 0;
  first_names page{{0, 0, "", {0, "10499"}, 100}};
  for (const auto& x : groups)
    ASSERT_TRUE(page.add_sorted(counting_scan(x, read)));
  ASSERT_EQ(page.keys().size(), 100U);
  EXPECT_EQ(page.keys().begin()->id, "10500");
  EXPECT_EQ(page.keys().rbegin()->id, "10599");
  EXPECT_LT(read, 600U);
}

TEST(first_names_test, takes_only_matching_keys_in_any_order) {
  first_names page{{2, 2, "g", {2, "g1"}, 2}};
  for (const auto& x : std::vector<channel_key>{
         {2, "g9"}, {1, "g2"}, {3, "g2"}, {2, "g1"}, {2, "h"}, {2, "g4"}})
    page.add(x);
  EXPECT_EQ(page.keys(), (key_set{{2, "g4"}, {2, "g9"}}));
  page.add({2, "g3"});
  EXPECT_EQ(page.keys(), (key_set{{2, "g3"}, {2, "g4"}}));
}

} // namespace
} // namespace jindou::storage
