#pragma once

#include "cluster/member/roster.hpp"
#include "cluster/replica_set.hpp"
#include "messages/raft/raft_snapshot.hpp"

namespace jindou::cluster {

/// Returns the status of the local Raft cores. On a single node, this is the
/// complete status.
raft_snapshot snapshot_of(const replica_set& replicas);

/// Returns the status of a cluster member: its Raft cores, the leaders, the
/// peers and the counters.
raft_snapshot snapshot_of(const roster& all);

} // namespace jindou::cluster
