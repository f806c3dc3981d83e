#pragma once

#include "tests/simulation/marks.hpp"

#include <cstdint>

namespace jindou::sim {

/// What one seed came to.
struct run_summary {
  std::uint64_t steps = 0, elections = 0, commits = 0;
  /// Of all steps: equal for equal seeds.
  std::uint64_t trace = 0;
};

/// Tier A: one group lives through 30 virtual seconds of the faults that `seed`
/// draws, checked at each step. Then all nodes, or just a majority, get well,
/// and have to elect, catch up and fall quiet. `verbose` prints the steps.
run_summary run_world(std::uint64_t seed, marks& seen, bool verbose = false);

} // namespace jindou::sim
