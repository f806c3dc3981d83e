#pragma once

#include "actors/inspection/alerts/cluster/upgrade_state.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

/// The number of committed Raft entries by which one node lags.
struct node_lag {
  /// The committed entries that the node has not written to disk, and those
  /// that it has not applied. Both are sums over all Raft groups.
  std::uint64_t unwritten = 0, unapplied = 0;
  /// The Raft group with the most unapplied entries. `worst` is their number.
  group_id worst_group = 0;
  std::uint64_t worst = 0;
  /// The time since the node's last heartbeat, or -1 if none has arrived.
  std::int64_t age_ms = -1;
};

/// Totals over all Raft groups of this node. The shell, the metrics and the
/// alerts use them.
struct cluster_figures {
  std::uint64_t led = 0, leaderless = 0, without_read_lease = 0, waiting = 0;
  node_lag own;
  std::map<node_id, node_lag> peers;
  raft_snapshot::totals total;
  bool clock_ahead = false;
  std::string missing;
  upgrade_state upgrade;
  std::vector<raft_snapshot::member> members;
};

cluster_figures figures_of(const raft_snapshot& x);

} // namespace jindou::actors::inspection
