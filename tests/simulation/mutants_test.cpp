#include "tests/simulation/setting.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::sim {

namespace {

/// A set of tests that can detect a mutant (a deliberate bug). It has a gtest
/// filter and a column in the table of mutants in README.md.
struct killer {
  std::string_view tests;
  std::size_t column = 0;
};

constexpr killer by_scenarios{"scenario_test.*", 0};
constexpr killer by_raft_search{"search_test.*", 1};
constexpr killer by_presence_search{"presence_search_test.*", 1};
constexpr killer by_read_lease_search{"read_lease_search_test.*", 1};
constexpr killer by_line_search{"line_search_test.*", 1};
constexpr killer by_cores{"world_test.agrees*", 2};
constexpr killer by_tier_a{"tier_a_test.keeps*", 3};
constexpr killer by_wrong_clocks{"wrong_clocks_test.*", 3};
constexpr killer by_tier_b{"tier_b_test.keeps*", 4};

struct mutant {
  std::string_view name;
  /// The tests that detect this mutant. The first entry is the fastest and must
  /// detect it. The others run only in `make cluster-campaign`.
  killer killers[4];
};

constexpr mutant mutants[]{
  {"vote-not-on-disk", {by_raft_search, by_cores, by_scenarios}},
  {"vote-cleared", {by_raft_search, by_cores}},
  {"old-term-counted", {by_raft_search, by_cores}},
  {"self-before-fsync", {by_cores, by_raft_search, by_tier_a}},
  {"ack-before-fsync", {by_cores, by_raft_search, by_scenarios, by_tier_a}},
  {"overlap-cuts", {by_cores, by_raft_search, by_scenarios}},
  {"commit-unverified", {by_cores, by_raft_search, by_scenarios, by_tier_a}},
  {"vote-by-index", {by_cores, by_raft_search}},
  {"match-kept", {by_cores, by_raft_search, by_scenarios}},
  {"old-append-taken", {by_raft_search, by_cores}},
  {"pre-vote-counts", {by_cores, by_raft_search, by_scenarios}},
  {"read-before-noop", {by_cores, by_raft_search, by_tier_a}},
  {"durable-by-index", {by_cores, by_raft_search}},
  {"jobs-out-of-order", {by_cores, by_raft_search, by_scenarios}},
  {"match-unverified", {by_cores, by_raft_search, by_scenarios}},
  {"restart-commits-all", {by_cores, by_raft_search, by_scenarios, by_tier_a}},
  {"members-not-from-tail", {by_cores, by_raft_search, by_scenarios}},
  {"unknown-term-is-first", {by_scenarios, by_cores}},
  {"no-promise", {by_scenarios, by_cores}},
  {"request-before-fsync", {by_raft_search}},
  {"restart-unnoticed", {by_cores, by_scenarios}},
  {"match-before-term", {by_scenarios}},
  {"apply-before-term", {by_scenarios}},
  {"bootstrap-shows-early", {by_cores}},
  {"change-before-noop", {by_scenarios}},
  {"two-changes", {by_scenarios, by_cores}},
  {"learner-counted", {by_scenarios, by_cores}},
  {"removed-leader-counts", {by_scenarios, by_cores}},
  {"members-not-rolled-back", {by_scenarios, by_cores}},
  {"same-id-after-lost-disk", {by_cores}},
  {"snapshot-over-matching-log", {by_scenarios, by_cores}},
  {"snapshot-uncommitted-members", {by_scenarios, by_cores}},
  {"snapshot-off-by-one", {by_cores, by_scenarios}},
  {"caught-up-beyond-commit", {by_scenarios}},
  {"apply-before-durable", {by_tier_a}},
  {"flush-again-without-cut", {by_tier_a}},
  {"members-from-row", {by_tier_a}},
  {"late-ticks-first", {by_tier_a}},
  {"credit-on-receipt", {by_tier_a}},
  {"seq-at-propose", {by_tier_a}},
  {"impure-apply", {by_tier_a}},
  {"window-from-options", {by_tier_b}},
  {"known-by-index", {by_tier_a, by_line_search}},
  {"propose-before-ready", {by_tier_a}},
  {"refused-with-number", {by_tier_a}},
  {"resend-first-only", {by_line_search, by_tier_a}},
  {"part-answers-all", {by_tier_a}},
  {"numbers-ignored", {by_tier_a}},
  {"any-higher-number", {by_tier_a}},
  {"number-without-boot", {by_tier_a, by_line_search}},
  {"repeats-appended", {by_line_search, by_tier_a}},
  {"trust-from-receipt", {by_tier_a}},
  {"trust-of-old-term", {by_read_lease_search}},
  {"trust-unanswered", {by_read_lease_search, by_tier_a}},
  {"silent-wait-short", {by_read_lease_search, by_tier_a}},
  {"wait-not-from-votes", {by_read_lease_search, by_tier_a}},
  {"trust-before-applied", {by_read_lease_search, by_tier_a}},
  {"in-force-when-committed", {by_read_lease_search, by_tier_a}},
  {"no-effect-at-once", {by_tier_a}},
  {"proposals-reversed", {by_tier_a}},
  {"expired-is-busy", {by_tier_a}},
  {"bootstrap-without-all", {by_tier_a}},
  {"old-version-admitted", {by_tier_a}},
  {"removed-with-lease", {by_tier_a}},
  {"boot-of-predecessor", {by_tier_a}},
  {"snapshot-keeps-proposals", {by_tier_a}},
  {"rebuilt-keeps-id", {by_tier_a}},
  {"own-clock-trusted", {by_wrong_clocks}},
  {"snapshot-forgets-vote", {by_tier_a}},
  {"level-from-program", {by_tier_a}},
  {"command-before-finalize", {by_tier_a}},
  {"duplicates-in-memory", {by_tier_b}},
  {"fsync-retried", {by_tier_b}},
  {"bad-crc-ends-log", {by_tier_b}},
  {"rows-of-old-link-kept", {by_presence_search}},
  {"rows-of-old-boot-kept", {by_presence_search}},
  {"stamp-by-clock", {by_presence_search}},
};

/// Runs the selected tests of this program in a child process, and returns
/// their output.
std::string output_of(const std::string& environment, const killer& by) {
  auto call = "env -i " + environment + " '";
  call.append(std::filesystem::read_symlink("/proc/self/exe").string());
  call.append("' --gtest_filter='").append(by.tests).append("' 2>&1");
  // NOLINTNEXTLINE(bugprone-command-processor): the command has no user input
  auto child = ::popen(call.c_str(), "r");
  if (child == nullptr)
    return {};
  std::string res;
  for (std::array<char, 512> buffer{};
       std::fgets(buffer.data(), buffer.size(), child) != nullptr;)
    res += buffer.data();
  ::pclose(child);
  return res;
}

/// Returns the part of `text` between `tag` and the next `end` character.
/// Returns an empty string if `tag` does not occur.
std::string tagged(const std::string& text, std::string_view tag,
                   char end = '\n') {
  auto at = text.find(tag);
  if (at == std::string::npos)
    return {};
  at += tag.size();
  return text.substr(at, text.find(end, at) - at);
}

/// Runs the tests `by` with the mutant `name`, and returns the violated rule
/// and where it was violated. Returns an empty string if no rule was violated.
/// Output that only differs from the expected output does not count.
std::string cause_of_death(std::string_view name, const killer& by) {
  test::temp_folder left_behind;
  auto said
    = output_of("TMPDIR='" + left_behind.path()
                  + "' JINDOU_SEEDS=3000 JINDOU_MUTANT=" + std::string{name},
                by);
  auto rule = tagged(said, "[violated] ", ':');
  if (!tagged(said, "[invariant-broken] ").empty())
    rule = "assertion";
  if (rule.empty() || rule.starts_with("script"))
    return {};
  auto where = tagged(said, "[where] ");
  return where.starts_with("line") ? rule : rule + ", " + where;
}

} // namespace

TEST(mutants_test, detects_every_mutant_by_a_violated_rule) {
  for (const auto& x : mutants) {
    std::array<std::string, 5> row;
    for (const auto& by : x.killers)
      if (&by == x.killers
          || (setting("JINDOU_LARGE", 0) != 0 && !by.tests.empty()))
        row.at(by.column) = cause_of_death(x.name, by);
    EXPECT_NE(row.at(x.killers[0].column), "") << x.name << " lives";
    std::cout << "| " << x.name << " |";
    for (const auto& cause : row)
      std::cout << ' ' << cause << " |";
    std::cout << std::endl;
  }
}

TEST(mutants_test, detects_nothing_without_a_mutant) {
  EXPECT_EQ(cause_of_death("none", by_scenarios), "");
}

/// A second process has different memory addresses. This test therefore fails
/// if a simulated run depends on addresses.
TEST(replay_test, gives_the_same_trace_for_a_seed_in_another_process) {
  for (auto [by, seeds] : {std::pair{by_tier_a, "JINDOU_SEEDS=20"},
                           {by_tier_b, "JINDOU_SEEDS=6"}}) {
    auto trace = tagged(output_of(seeds, by), "[trace] ");
    EXPECT_EQ(tagged(output_of(seeds, by), "[trace] "), trace);
    EXPECT_NE(tagged(output_of("JINDOU_SEEDS=1", by), "[trace] "), trace);
  }
}

} // namespace jindou::sim
