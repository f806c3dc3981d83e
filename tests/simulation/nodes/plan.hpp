#pragma once

#include "cluster/host_options.hpp"
#include "cluster/link/bounds.hpp"
#include "tests/simulation/profile.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

/// Whole nodes on a simulated network, disk and clock.
namespace jindou::sim::nodes {

/// What the nodes of a world keep their logs and states in.
enum class tier : char { memory = 'A', sqlite = 'B' };

enum class trouble : std::uint8_t {
  kill,
  blackout, ///< all lose power at once
  stop,     ///< an ordered one, and a start
  freeze,
  isolate,
  tangle, ///< directions block by chance: splits, rings, bridges, one way
  sever,  ///< a connection ends, perhaps half open
  disk_hangs,
  disk_fills,
  disk_fails,
  applier_hangs,
  clock_jumps,
  lead_moves,
};

/// What stays when the trouble is over, or comes then.
enum class ending : std::uint8_t { well, minority_ill, link_cut, store_ruined };

/// What a seed draws first. Times are upper bounds, chances are in percent.
struct plan {
  std::string_view name;
  std::vector<trouble> troubles;
  /// The chance of trouble right behind an election, a cut or the founding.
  std::uint64_t ambush = 0;
  /// Nothing happens that may cost a client an error.
  bool gentle = false;
  tier stores = tier::memory;
  std::uint32_t nodes = 3, groups = 1;
  millis duration = 10'000, trouble_gap = 3000, outage = 2000, call_gap = 0;
  /// Of a frame, of a flush, and of a message between two threads.
  millis delay = 2, job = 5, lag = 0;
  /// Messages in one proposal.
  std::uint64_t burst = 1;
  /// The shortest window of duplicates in the options of a node.
  std::uint64_t window = 1U << 18;
  /// Runs of terms that a store in memory remembers.
  std::uint64_t term_runs = 64;
  ending end = ending::well;
  /// For how long an idle cluster is watched.
  millis idle = 0;
  cluster::host_limits host{};
  cluster::link::bounds link{};
};

plan draw_plan(std::uint64_t seed, tier stores);

} // namespace jindou::sim::nodes
