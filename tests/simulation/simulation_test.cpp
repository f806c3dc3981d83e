#include "tests/simulation/marks.hpp"
#include "tests/simulation/script.hpp"
#include "tests/simulation/setting.hpp"
#include "tests/simulation/world.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <fstream>
#include <iostream>
#include <sstream>
#include <string>

namespace jindou::sim {

namespace {

void expect_as_written(const std::string& name) {
  auto path = test::in_source("tests/scenario/") + name + ".txt";
  std::ostringstream written;
  ASSERT_TRUE(written << std::ifstream{path}.rdbuf()) << path;
  auto played = play(written.str());
  if (setting("JINDOU_REWRITE", 0) != 0)
    std::ofstream{path} << played;
  else
    EXPECT_EQ(written.str(), played) << path;
}

} // namespace

TEST(world_test, agrees_and_recovers_under_every_seed) {
  auto first = setting("JINDOU_FIRST_SEED", 1);
  auto count = setting("JINDOU_SEEDS", 500);
  marks seen;
  run_summary sum;
  for (auto seed = first; seed < first + count; ++seed) {
    auto got = run_world(seed, seen);
    sum.steps += got.steps;
    sum.elections += got.elections;
    sum.commits += got.commits;
    sum.changes += got.changes;
  }
  std::cout << count << " seeds from " << first << ": " << sum.steps
            << " steps, " << sum.elections << " elections, " << sum.commits
            << " commits, " << sum.changes << " membership changes\n";
  EXPECT_EQ(seen.missed(), "") << "too few seeds, or too gentle a world";
}

TEST(world_test, replays_a_seed_step_by_step) {
  auto seed = setting("JINDOU_REPLAY", 0);
  marks seen;
  auto trace = run_world(seed, seen, seed != 0).trace;
  EXPECT_NE(run_world(seed + 1, seen).trace, trace);
  EXPECT_EQ(run_world(seed, seen).trace, trace);
}

TEST(scenario_test, elects_one_leader_per_term) {
  expect_as_written("election");
}

TEST(scenario_test, keeps_a_leader_that_is_reachable) {
  expect_as_written("promise");
}

TEST(scenario_test, makes_logs_equal) {
  expect_as_written("replication");
}

TEST(scenario_test, acknowledges_only_what_is_on_disk) {
  expect_as_written("disk");
}

TEST(scenario_test, bootstraps_a_blank_group) {
  expect_as_written("bootstrap");
}

TEST(scenario_test, changes_one_member_at_a_time) {
  expect_as_written("membership");
}

TEST(scenario_test, installs_a_snapshot_only_if_the_log_lacks_it) {
  expect_as_written("snapshot");
}

TEST(scenario_test, scenario_3_undoes_a_removal_by_a_minority) {
  expect_as_written("scenario_3_removal_in_minority");
}

TEST(scenario_test, scenario_4_removes_a_leader_only_with_the_new_majority) {
  expect_as_written("scenario_4_removal_of_leader");
}

TEST(scenario_test, scenario_8_loses_no_entry_to_a_late_snapshot) {
  expect_as_written("scenario_8_late_snapshot");
}

TEST(scenario_test, transfers_leadership) {
  expect_as_written("transfer");
}

TEST(search_test, agrees_in_every_order_of_events) {
  expect_as_written(setting("JINDOU_LARGE", 0) != 0 ? "search_large"
                                                    : "search");
}

} // namespace jindou::sim
