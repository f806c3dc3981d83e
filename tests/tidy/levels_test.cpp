// Feature levels are known only where stored data needs them. All other code
// asks the one gate `is_upgraded`. See "Feature levels" in CONTRIBUTING.md.

#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <regex>

namespace jindou::tidy {
namespace {

bool may_know_levels(const std::string& path) {
  constexpr std::array places{
    "storage/",         "cluster/",          "messages/raft/", "messages/log/",
    "messages/tables/", "messages/catalog/", "tests/"};
  return std::ranges::any_of(
    places, [&path](const char* x) { return starts_with(path, x); });
}

/// The declaration of a table names its level, and is no gate.
bool names_a_level(const std::string& line) {
  static const std::regex name{
    R"((first|second|third|th)_feature_level|(_level|[.>]level) [<>]=? \d)"};
  return contains(line, "level") && !starts_with(line, "    .level = ")
         && std::regex_search(line, name);
}

TEST(levels_test, recognises_a_gate) {
  for (const auto* x :
       {"  if (x.level < ninth_feature_level)", "  f(second_feature_level);",
        "  return group->level >= 4;"})
    EXPECT_TRUE(names_a_level(x)) << x;
  for (const auto* x : {"    .level = sixth_feature_level,",
                        "  x.level = newest_feature_level;"})
    EXPECT_FALSE(names_a_level(x)) << x;
}

TEST(levels_test, only_storage_and_cluster_know_single_levels) {
  findings found;
  for (const auto& x : cpp_sources()) {
    if (may_know_levels(x.path))
      continue;
    const auto lines = lines_of(x.text);
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (names_a_level(without_comment(lines[i])))
        found.push_back(
          finding(x.path, i + 1, "ask `is_upgraded`, or delete the gate"));
  }
  EXPECT_TRUE(found.empty()) << joined(found);
}

} // namespace
} // namespace jindou::tidy
