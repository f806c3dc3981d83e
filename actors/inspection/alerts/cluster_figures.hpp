#pragma once

#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <map>
#include <string>

namespace jindou::actors::inspection {

/// How far one node is behind what is known to be committed.
struct node_lag {
  /// Entries of all groups: not on its disk, and not applied there.
  std::uint64_t unwritten = 0, unapplied = 0;
  /// The group with most of the latter.
  group_id worst_group = 0;
  std::uint64_t worst = 0;
  /// Since its last beat; -1: none.
  std::int64_t age_ms = -1;
};

/// Sums over the groups of a node, for shell, metrics and alerts.
struct cluster_figures {
  std::uint64_t led = 0, leaderless = 0, untrusted = 0, waiting = 0;
  node_lag own;
  std::map<node_id, node_lag> peers;
  raft_snapshot::totals total;
  bool clock_ahead = false;
  std::string missing;
};

cluster_figures figures_of(const raft_snapshot& x);

} // namespace jindou::actors::inspection
