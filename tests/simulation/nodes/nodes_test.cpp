#include "tests/simulation/nodes/cluster_world.hpp"
#include "tests/simulation/setting.hpp"
#include "tests/support/appliers.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <string_view>
#include <vector>

namespace jindou::sim::nodes {

namespace {

/// Returns the rare situations that the simulated runs with this kind of store
/// must reach. The test fails if they miss one, because that case would then be
/// untested.
situations wanted_in(tier stores) {
  situations res{"catch-up from the store",
                 "credit gone",
                 "duplicate found",
                 "frames lost",
                 "half open",
                 "minority stays ill",
                 "outcome unknown",
                 "proposal committed in parts",
                 "quiet at the end",
                 "tail cut",
                 "corrupt replica rebuilt",
                 "link between two releases",
                 "log trimmed",
                 "member added",
                 "member removed",
                 "member replaced",
                 "restart with a higher boot number",
                 "snapshot in several chunks",
                 "snapshot replaces a log",
                 "upgrade finalized"};
  if (test::given_appliers() != "1")
    res.insert("one applier hangs, another works");
  if (stores == tier::sqlite)
    res.insert({"journal folded", "power lost in a write",
                "start with a quarantined replica"});
  else
    res.insert(
      {"cut finds the disk full", "digest told to others", "disk lost",
       "line full", "link stays cut", "no-op for an expired proposal",
       "repeat beyond the window", "start in the middle of the bootstrap",
       "addition cancelled", "removal cancelled", "replacement cancelled",
       "member list conflict", "removed node exits", "snapshot failed",
       "upgrade finalized without a node", "command waits for its level",
       "command of the newest level applied", "unanswered write survives"});
  return res;
}

situations wanted_with_revisions(tier stores) {
  situations res{"edit after a trim",          "edit retried",
                 "edited message deleted",     "edits conflict",
                 "revised message sent again", "snapshot replaces a log"};
  if (stores == tier::sqlite)
    res.insert("rows erased");
  return res;
}

void run_seeds(tier stores, std::uint64_t usual, bool revises = false) {
  auto* live = revises ? live_with_revisions : live_through;
  if (auto seed = setting("JINDOU_REPLAY", 0); seed != 0) {
    std::cout << "[trace] " + std::to_string(live(seed, stores, true).trace)
              << '\n';
    return;
  }
  auto first = setting("JINDOU_FIRST_SEED", 1);
  auto count = setting("JINDOU_SEEDS", usual);
  life_summary sum;
  for (auto seed = first; seed < first + count; ++seed) {
    auto got = live(seed, stores, false);
    sum.steps += got.steps;
    sum.elections += got.elections;
    sum.acknowledged += got.acknowledged;
    sum.time += got.time;
    sum.trace = mix(sum.trace ^ got.trace);
    sum.seen.merge(got.seen);
  }
  std::cout << "tier " << static_cast<char>(stores) << ", " << count
            << " seeds from " << first << ": " << sum.time / 1000
            << " virtual s, " << sum.steps << " steps, " << sum.elections
            << " elections, " << sum.acknowledged << " messages\n[trace] "
            << sum.trace << '\n';
  for (auto x : revises ? wanted_with_revisions(stores) : wanted_in(stores))
    EXPECT_TRUE(count < usual || sum.seen.contains(x))
      << "no seed has met: " << x;
}

void run_scenario(void (*live)(std::uint64_t, bool), std::uint64_t usual) {
  if (const auto seed = setting("JINDOU_REPLAY", 0); seed != 0) {
    live(seed, true);
    return;
  }
  const auto first = setting("JINDOU_FIRST_SEED", 1);
  const auto count = setting("JINDOU_SEEDS", usual);
  for (auto seed = first; seed < first + count; ++seed)
    live(seed, false);
}

} // namespace

TEST(tier_a_test, keeps_every_promise_under_every_seed) {
  run_seeds(tier::memory, 600);
}

TEST(tier_b_test, keeps_every_promise_under_every_seed) {
  run_seeds(tier::sqlite, 60);
}

TEST(revisions_test, edits_and_deletions_follow_the_model_in_tier_a) {
  run_seeds(tier::memory, 30, true);
}

TEST(revisions_test, edits_and_deletions_follow_the_model_in_tier_b) {
  run_seeds(tier::sqlite, 12, true);
}

TEST(wrong_clocks_test, keeps_fresh_messages_and_their_times) {
  run_scenario(live_with_wrong_clocks, 40);
}

TEST(failing_link_test, rejects_no_request) {
  run_scenario(live_with_a_failing_link, 20);
}

TEST(slow_member_test, stops_no_healthy_member_for_5_s) {
  run_scenario(live_with_a_slow_member, 24);
}

TEST(slow_member_test, moves_no_leadership_if_all_members_are_slow) {
  run_scenario(live_overloaded, 10);
}

TEST(failover_test, takes_sends_in_all_groups_within_3_s_of_a_kill) {
  auto replay = setting("JINDOU_REPLAY", 0);
  std::vector<millis> times(replay != 0 ? 1 : setting("JINDOU_SEEDS", 100));
  auto seed = replay != 0 ? replay : setting("JINDOU_FIRST_SEED", 1);
  for (auto& x : times)
    x = failover_time(seed++, replay != 0);
  std::sort(times.begin(), times.end());
  auto p99 = times.at((times.size() * 99 - 1) / 100);
  std::cout << times.size() << " kills: P50 " << times[times.size() / 2]
            << " ms, P99 " << p99 << " ms, longest " << times.back() << " ms\n";
  EXPECT_LE(p99, 3000U);
  EXPECT_LE(times.back(), 10'000U);
}

} // namespace jindou::sim::nodes
