#include "tests/support/appliers.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/whole_cluster/deletion/long_run.hpp"
#include "tests/whole_cluster/world.hpp"

#include <gtest/gtest.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <iostream>
#include <map>
#include <sstream>
#include <string>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::whole {

namespace {

std::uint64_t number_in(const char* variable, std::uint64_t otherwise) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  auto* text = std::getenv(variable);
  return text == nullptr ? otherwise : std::stoull(text);
}

struct run_report {
  bool good = false;
  std::string output;

  /// Returns the output lines that start with `tag`, with the tag removed.
  std::string tagged(const std::string& tag) const {
    std::string res;
    std::istringstream lines{output};
    for (std::string line; std::getline(lines, line);)
      if (line.starts_with(tag))
        res += line.substr(tag.size()) + '\n';
    return res;
  }
};

/// Runs a seed in a folder, and exits the process.
using seed_runner
  = std::function<void(std::uint64_t seed, const std::string& folder)>;

/// The seeds take turns at the `jobs`.
seed_runner short_run(defect broken = defect::none,
                      std::vector<member_job> jobs = {member_job::none}) {
  return [broken, all = std::move(jobs)](auto seed, const auto& folder) {
    live_through(seed, broken, all[seed % all.size()], folder);
  };
}

seed_runner run_of_days(int days, defect broken = defect::none) {
  return [=](auto seed, const auto& folder) {
    deletion::live_for(std::chrono::days{days}, seed, broken, folder);
  };
}

/// Runs one seed in the forked child process. It is `noexcept` so that an
/// exception cannot make the child continue with the parent's tests.
[[noreturn]] void be_child(std::uint64_t seed, const seed_runner& run,
                           const test::temp_folder& in) noexcept {
  ::alarm(600);
  if (std::freopen((in / "output").c_str(), "a", stdout) == nullptr)
    std::abort();
  ::dup2(STDOUT_FILENO, STDERR_FILENO);
  // Keep the last lines before a crash.
  if (number_in("JINDOU_VERBOSE", 0) != 0)
    std::setvbuf(stdout, nullptr, _IOLBF, 0);
  run(seed, in.path());
  std::abort();
}

/// Runs one seed in a child process, so that no seed can affect the next one.
run_report run_seed(std::uint64_t seed, const seed_runner& run) {
  test::temp_folder folder;
  std::fflush(nullptr);
  auto child = ::fork();
  if (child == 0)
    be_child(seed, run, folder);
  auto status = -1;
  ::waitpid(child, &status, 0);
  std::ostringstream output;
  output << std::ifstream{folder / "output"}.rdbuf();
  return {status == 0, output.str()};
}

/// Runs `seeds` seeds. Returns the sums of their counts.
std::map<std::string, std::uint64_t> run_seeds(std::uint64_t seeds,
                                               const seed_runner& run) {
  auto first = number_in("JINDOU_FIRST_SEED", 1);
  std::map<std::string, std::uint64_t> totals;
  for (auto seed = first; seed < first + seeds; ++seed) {
    auto x = run_seed(seed, run);
    if (number_in("JINDOU_VERBOSE", 0) != 0)
      std::cout << x.output;
    if (!x.good)
      ADD_FAILURE() << x.tagged("[violated] ") << test::appliers_prefix()
                    << "JINDOU_VERBOSE=1 JINDOU_SEEDS=1 JINDOU_FIRST_SEED="
                    << seed;
    std::istringstream counts{x.tagged("[count] ")};
    std::string name;
    for (std::uint64_t n = 0; counts >> name >> n;)
      totals[name] += n;
  }
  for (auto& [name, n] : totals)
    std::cout << name << ' ' << n << '\n';
  return totals;
}

TEST(whole_cluster_test, keeps_its_guarantees_under_every_seed) {
  auto seeds = number_in("JINDOU_SEEDS", 25);
  auto totals = run_seeds(seeds, short_run());
  for (auto* met : {"sendack-1", "sendack-3", "sendack-4", "sendack-15",
                    "sendack-25", "connack-2", "kicks", "repeats", "reads"})
    EXPECT_TRUE(seeds < 25 || totals[met] > 0) << "no seed has met " << met;
}

TEST(whole_cluster_test, keeps_its_guarantees_while_members_change) {
  auto seeds = number_in("JINDOU_SEEDS", 12);
  auto totals = run_seeds(
    seeds, short_run(defect::none, {member_job::replace, member_job::rebuild,
                                    member_job::remove_and_add}));
  for (auto* met : {"restarts", "exits", "snapshots"})
    EXPECT_TRUE(seeds < 12 || totals[met] > 0) << "no seed has met " << met;
}

TEST(whole_cluster_test, deletes_all_that_is_due_and_nothing_else) {
  auto seeds = number_in("JINDOU_SEEDS", 3);
  auto totals = run_seeds(seeds, run_of_days(21));
  for (auto* met : {"messages-kept", "messages-removed", "files-kept",
                    "files-deleted", "users-erased", "changes-repaired",
                    "restarts-of-retention", "restarts-of-erasure",
                    "restarts-of-repairs", "restarts-of-file-sweeper"})
    EXPECT_TRUE(seeds < 3 || totals[met] > 0) << "no seed has met " << met;
}

TEST(whole_cluster_test, gives_the_same_trace_for_the_same_seed) {
  auto seed = number_in("JINDOU_FIRST_SEED", 1);
  for (const auto& run : {short_run(), run_of_days(3)}) {
    // Keep the first result in memory, so that the next run gets other heap
    // addresses.
    auto first = run_seed(seed, run);
    EXPECT_EQ(first.tagged("[trace]"), run_seed(seed, run).tagged("[trace]"));
    EXPECT_NE(first.tagged("[trace]"),
              run_seed(seed + 1, run).tagged("[trace]"));
  }
}

/// Runs seeds until one violates the rule `label`.
void expect_violation(const std::string& label, const seed_runner& run,
                      std::uint64_t seeds_max) {
  std::string found;
  std::uint64_t seed = 0;
  while (found.empty() && seed < seeds_max)
    found = run_seed(++seed, run).tagged("[violated] " + label);
  EXPECT_NE(found, "") << label;
  std::cout << "seed " << seed << ", " << label << found;
}

TEST(whole_cluster_test, detects_each_deliberate_bug) {
  const std::pair<const char*, defect> cases[]{
    {"V1:", defect::acknowledges_unstored},
    {"V2:", defect::hides_a_message},
    {"V3:", defect::reverses_batches},
    {"V4:", defect::ignores_client_numbers},
    {"V5:", defect::acknowledges_unstored},
    {"V6:", defect::refuses_stored},
    {"V7:", defect::drops_pushes},
    {"V9:", defect::ignores_remote_logins},
    {"V11:", defect::never_ends_read_lease},
    {"V12:", defect::misses_lost_links},
  };
  for (auto [label, broken] : cases)
    expect_violation(label, short_run(broken), 100);
}

TEST(whole_cluster_test, detects_each_deliberate_bug_of_a_service) {
  const std::pair<const char*, defect> cases[]{
    {"D1:", defect::retention_hides_one_more},
    {"D1:", defect::erasure_purges_groups},
    {"D2:", defect::retention_hides_nothing},
    {"D3:", defect::retention_keeps_the_log},
    {"D4:", defect::sweeper_misses_holds},
    {"D5:", defect::sweeper_leaves_files},
    {"D6:", defect::erasure_keeps_memberships},
    {"D7:", defect::erasure_takes_another_user},
    {"D8:", defect::repairs_add_nothing},
  };
  for (auto [label, broken] : cases)
    expect_violation(label, run_of_days(7, broken), 15);
}

} // namespace

} // namespace jindou::whole
