#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <string_view>

namespace jindou::sim {

namespace {

constexpr std::string_view by_seeds = "world_test.agrees*";
constexpr std::string_view by_search = "search_test.*";
constexpr std::string_view by_scenarios = "scenario_test.*";

struct mutant {
  std::string_view name;
  /// The tests that find it soonest.
  std::string_view killer = by_seeds;
};

constexpr mutant mutants[]{
  {"vote-not-on-disk", by_search},
  {"vote-cleared", by_search},
  {"old-term-counted"},
  {"self-before-fsync"},
  {"ack-before-fsync"},
  {"overlap-cuts"},
  {"commit-unverified"},
  {"vote-by-index"},
  {"match-kept"},
  {"old-append-taken", by_search},
  {"pre-vote-counts"},
  {"read-before-noop"},
  {"durable-by-index"},
  {"jobs-out-of-order"},
  {"match-unverified"},
  {"restart-commits-all"},
  {"founding-leaves-early"},
  {"founded-on-append"},
  {"members-not-from-tail"},
  {"unknown-term-is-first", by_scenarios},
  {"no-promise"},
  {"request-before-fsync", by_search},
  {"counted-before-founded"},
  {"restart-unnoticed"},
  {"match-before-term", by_scenarios},
  {"apply-before-term", by_scenarios},
};

/// Runs tests of this program in a process that has the fault. Returns the rule
/// that broke and where, or nothing: output that merely differs kills nobody.
std::string cause_of_death(std::string_view name, std::string_view tests) {
  std::string call = "env -i JINDOU_SEEDS=3000 JINDOU_MUTANT=";
  call.append(name).append(" '");
  call.append(std::filesystem::read_symlink("/proc/self/exe").string());
  call.append("' --gtest_filter='").append(tests).append("' 2>&1");
  // NOLINTNEXTLINE(bugprone-command-processor): this program, with own words
  auto child = ::popen(call.c_str(), "r");
  if (child == nullptr)
    return {};
  std::string rule, where;
  for (std::array<char, 512> buffer{};
       std::fgets(buffer.data(), buffer.size(), child) != nullptr;) {
    std::string_view line = buffer.data();
    auto rest = line.substr(line.find(' ') + 1);
    if (line.starts_with("[violated]") && !rest.starts_with("script"))
      rule = rest.substr(0, rest.find(':'));
    else if (line.starts_with("[invariant-broken]"))
      rule = "assertion";
    else if (line.starts_with("[where]") && !rest.starts_with("line"))
      where.append(", ").append(rest.substr(0, rest.find('\n')));
  }
  ::pclose(child);
  return rule.empty() ? rule : rule + where;
}

} // namespace

TEST(mutants_test, kills_every_core_that_breaks_a_rule) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody sets the environment
  auto whole_table = std::getenv("JINDOU_LARGE") != nullptr;
  for (const auto& x : mutants) {
    std::cout << "| " << x.name << " |";
    for (auto tests : {by_seeds, by_search, by_scenarios}) {
      if (tests != x.killer && !whole_table)
        continue;
      auto cause = cause_of_death(x.name, tests);
      EXPECT_FALSE(tests == x.killer && cause.empty()) << x.name << " lives";
      std::cout << ' ' << cause << " |";
    }
    std::cout << std::endl;
  }
}

TEST(mutants_test, spares_a_core_without_a_fault) {
  EXPECT_EQ(cause_of_death("none", by_scenarios), "");
}

} // namespace jindou::sim
