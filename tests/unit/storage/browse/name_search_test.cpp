#include "storage/chat/users/name_search.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {
namespace {

/// Profiles in several sources, as in the Raft groups of a node.
struct named_profiles {
  std::vector<std::map<channel_key, std::string>> sources;
  std::size_t scanned = 0;

  browsed page(const browse& what, std::size_t limit, std::size_t rows) {
    name_search search{what, limit, rows};
    for (const auto& all : sources) {
      auto i = all.lower_bound(search.begin_source());
      for (; i != all.end() && search.add(i->first, i->second); ++i)
        ++scanned;
    }
    browsed res;
    search.finish(res);
    return res;
  }

  std::vector<channel_key> find(const std::string& text, std::size_t limit,
                                std::size_t rows) {
    std::vector<channel_key> res;
    for (browse what{browse::subject::profiles, {0, text}};;) {
      const auto found = page(what, limit, rows);
      EXPECT_LE(found.profiles.size(), limit);
      for (const auto& x : found.profiles)
        res.push_back(x.key);
      if (!found.next)
        return res;
      what.after = *found.next;
    }
  }
};

channel_key profile_key(std::size_t i) {
  return {channel_type::person, std::to_string(100'000 + i)};
}

TEST(name_search_test, finds_each_match_once_and_in_order) {
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random{seed};
    named_profiles all;
    all.sources.resize(1 + (random() % 5));
    std::vector<channel_key> expected;
    const auto rarity = 1 + (random() % 20);
    for (std::size_t i = 0; i < 100; ++i) {
      const auto matches = random() % rarity == 0;
      all.sources[random() % all.sources.size()][profile_key(i)]
        = matches ? "Zoë Müller" : "Zoe Miller";
      if (matches)
        expected.push_back(profile_key(i));
    }
    const auto limit = 1 + (random() % 8);
    EXPECT_EQ(all.find("ULLE zo", limit, 1 + (random() % 30)), expected)
      << "seed " << seed;
  }
}

TEST(name_search_test, scans_few_rows_twice_and_limits_each_page) {
  constexpr std::size_t count = 20'000;
  named_profiles all;
  all.sources.resize(32);
  std::mt19937 random{all.sources.size()};
  for (std::size_t i = 0; i < count; ++i)
    all.sources[random() % 32][profile_key(i)] = "Ann";
  all.page({browse::subject::profiles, {0, "ben"}}, 20, 60);
  EXPECT_LE(std::exchange(all.scanned, 0), 32 * 60U);
  all.page({browse::subject::profiles, {0, "ann"}}, 20, 60);
  EXPECT_LE(std::exchange(all.scanned, 0), 10 * 20U);
  EXPECT_TRUE(all.find("ben", 20, 60).empty());
  EXPECT_LE(all.scanned, count * 3 / 2);
}

} // namespace
} // namespace jindou::storage
