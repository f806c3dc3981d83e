#pragma once

#include "tests/simulation/nodes/plan.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <cstdint>

namespace jindou::sim::nodes {

/// What one seed came to.
struct life_summary {
  std::uint64_t steps = 0, elections = 0, acknowledged = 0;
  millis time = 0;
  /// Equal for equal seeds.
  std::uint64_t trace = 0;
  situations seen{};
};

/// Nodes found a cluster and serve clients through the trouble that `seed`
/// draws, checked at each step. Then all of them, or just a majority, get well,
/// and have to serve, catch up and fall quiet. `verbose` prints the events.
life_summary live_through(std::uint64_t seed, tier stores,
                          bool verbose = false);

/// Kills one of three nodes with 33 groups, and returns how long it takes until
/// a SEND to each group is acknowledged at both others.
millis failover_time(std::uint64_t seed, bool verbose = false);

} // namespace jindou::sim::nodes
