#pragma once

#include "cluster/member/roster.hpp"
#include "cluster/replica_set.hpp"
#include "messages/raft/raft_snapshot.hpp"

namespace jindou::cluster {

/// Returns what the cores show: all there is to say of a node alone.
raft_snapshot snapshot_of(const replica_set& replicas);

/// Returns that, with leaders, peers and totals.
raft_snapshot snapshot_of(const roster& all);

} // namespace jindou::cluster
