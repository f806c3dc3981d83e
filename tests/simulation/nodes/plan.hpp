#pragma once

#include "cluster/host_options.hpp"
#include "cluster/link/bounds.hpp"
#include "tests/simulation/profile.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

/// Simulates whole nodes with a simulated network, disk and clock (tiers A and
/// B).
namespace jindou::sim::nodes {

/// The size of an array that is indexed by node id.
constexpr std::size_t node_slots = 8;

/// The kind of store in which the simulated nodes keep their logs and states.
enum class tier : char { memory = 'A', sqlite = 'B' };

enum class trouble : std::uint8_t {
  kill,
  blackout, ///< All nodes lose power at once.
  stop,     ///< A graceful stop and a restart.
  freeze,
  isolate,
  /// Link directions are blocked at random. This produces partitions, rings,
  /// bridges and one-way links.
  tangle,
  sever, ///< A connection breaks and may stay half open.
  disk_hangs,
  disk_fills,
  disk_fails,
  applier_hangs,
  clock_jumps,
  lead_moves,
};

/// A job that an administrator starts while the failures go on.
enum class task : std::uint8_t {
  replace, ///< A node loses its disk and is replaced.
  add,
  remove,
  cancel_replace,
  cancel_add,
  cancel_remove,
  rebuild, ///< A replica is quarantined, and is rebuilt from a snapshot.
  /// The cluster starts at `oldest_served_level`, with nodes that know no later
  /// level. They are upgraded, and the upgrade is finalized.
  upgrade,
};

/// The failure that remains, or is injected, after the random failures have
/// ended. `well` means that all nodes recover.
enum class ending : std::uint8_t { well, minority_ill, link_cut, store_ruined };

/// The parameters of one run, chosen at random from its seed. Times are upper
/// limits, and probabilities are in percent.
struct plan {
  std::string_view name;
  std::vector<trouble> troubles;
  /// The probability of injecting a failure at a critical moment: right after
  /// an election, a log truncation or the entry that first makes all nodes
  /// voters.
  std::uint64_t ambush = 0;
  /// If true, the run has only graceful stops and leadership transfers, so
  /// clients must get no error.
  bool gentle = false;
  tier stores = tier::memory;
  std::uint32_t nodes = 3, groups = 1;
  millis duration = 10'000, trouble_gap = 3000, outage = 2000, call_gap = 0;
  /// The longest delay of a network frame (`delay`), of a disk flush (`job`),
  /// and of a message between two threads (`lag`).
  millis delay = 2, job = 5, lag = 0;
  /// The maximum number of messages in one proposal.
  std::uint64_t burst = 1;
  /// The smallest number of recent messages that any node is configured to
  /// search for duplicates.
  std::uint64_t window = 1U << 18;
  /// The number of term ranges (consecutive entries with the same term) that
  /// the in-memory store remembers.
  std::uint64_t term_runs = 64;
  ending end = ending::well;
  /// How long the idle cluster is observed at the end. 0 skips this check.
  millis idle = 0;
  cluster::host_limits host{};
  cluster::link::bounds link{};
  /// The administrator's jobs, in order. Only the first can be an `upgrade`.
  std::vector<task> tasks{};
  /// The number of switched-off nodes that the administrator can add.
  std::uint32_t spares = 0;
  /// The probability that a read of old entries finds the log trimmed.
  std::uint64_t trim = 0;
  /// True if clients also edit and delete messages, and propose trims of the
  /// log. A SQLite store then erases the released rows.
  bool revises = false;
  /// The number of bytes that each message has in addition to its text.
  std::size_t padding = 0;

  /// True if the entries of a bootstrap need several appends, which they never
  /// do with the limits of production. A new leader can then drop the first
  /// member list, and the administrator must finalize the cluster.
  bool splits_bootstrap() const {
    return nodes > 1
           && std::min(host.core.append_bytes_max, host.core.window_bytes_max)
                < 4000;
  }

  bool upgrades() const {
    return !tasks.empty() && tasks.front() == task::upgrade;
  }
};

plan draw_plan(std::uint64_t seed, tier stores);

} // namespace jindou::sim::nodes
