#pragma once

#include "tests/simulation/nodes/plan.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <cstdint>

namespace jindou::sim::nodes {

/// The statistics of the run of one seed.
struct life_summary {
  std::uint64_t steps = 0, elections = 0, acknowledged = 0;
  millis time = 0;
  /// A hash of all events of the run. The same seed must give the same hash.
  std::uint64_t trace = 0;
  situations seen{};
};

/// Runs one simulation of whole nodes, with in-memory or SQLite stores. The
/// nodes bootstrap a cluster and serve clients during the failures that `seed`
/// selects. The rules are checked after each step. Then all nodes, or only a
/// majority, recover. They must serve requests, catch up and become idle.
/// `verbose` prints the events.
life_summary live_through(std::uint64_t seed, tier stores,
                          bool verbose = false);

/// Like `live_through`, but the clients also edit and delete messages.
life_summary live_with_revisions(std::uint64_t seed, tier stores, bool verbose);

/// Runs a cluster in which the clocks of a minority jump, while any node can
/// fail. Timestamps, message ids and retention must follow the right time.
void live_with_wrong_clocks(std::uint64_t seed, bool verbose);

/// Runs a cluster in which one link fails and returns several times. Clients
/// must get no error.
void live_with_a_failing_link(std::uint64_t seed, bool verbose);

/// Runs a cluster in which one member has a slow link or a slow disk. The
/// others must respond to each request within 5 seconds, and keep their
/// clients.
void live_with_a_slow_member(std::uint64_t seed, bool verbose);

/// Runs a cluster in which all members are slow. Their leaderships must stay.
void live_overloaded(std::uint64_t seed, bool verbose);

/// Kills one node in a cluster of three nodes and 33 groups. Returns the time
/// until both other nodes have acknowledged a SEND to every group.
millis failover_time(std::uint64_t seed, bool verbose = false);

} // namespace jindou::sim::nodes
