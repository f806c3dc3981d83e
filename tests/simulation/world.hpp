#pragma once

#include "tests/simulation/marks.hpp"

#include <cstdint>

namespace jindou::sim {

/// The statistics of the run of one seed.
struct run_summary {
  std::uint64_t steps = 0, elections = 0, commits = 0, changes = 0;
  /// A hash of all steps of the run. The same seed must give the same hash.
  std::uint64_t trace = 0;
};

/// Simulates the Raft cores of one group (tier "cores" in README.md). For 30
/// virtual seconds, it injects the failures that `seed` selects and checks the
/// rules after each step. Then all nodes, or only a majority, recover. They
/// must elect a leader, catch up and become idle. `verbose` prints the steps.
run_summary run_world(std::uint64_t seed, marks& seen, bool verbose = false);

} // namespace jindou::sim
