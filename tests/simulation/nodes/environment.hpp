#pragma once

#include "messages/raft/raft_host.hpp"
#include "tests/simulation/nodes/ledger.hpp"
#include "tests/simulation/nodes/log_checker.hpp"
#include "tests/simulation/nodes/network.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <functional>
#include <vector>

namespace jindou::sim::nodes {

/// All that is around the nodes of a world.
struct environment {
  timeline time;
  network net{time};
  /// By group.
  std::vector<log_checker> logs{};
  std::vector<ledger> ledgers{};

  /// Clients hear answers, that a host has had a turn and may trust anew, and
  /// that a process has ended.
  std::function<void(const applied_batch&)> answered{};
  std::function<void(node_id)> turned{}, ended{};
  /// Trouble at this node, or a change of this group, would hurt most now.
  std::function<void(node_id, group_id)> delicate{};
};

} // namespace jindou::sim::nodes
