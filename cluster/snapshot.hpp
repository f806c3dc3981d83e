#pragma once

#include "cluster/member/roster.hpp"
#include "cluster/replica_set.hpp"
#include "messages/raft/raft_snapshot.hpp"

namespace jindou::cluster {

/// Returns the status of the local Raft cores. On a single node, this is the
/// complete status.
raft_snapshot snapshot_of(const replica_set& replicas);

/// Returns the status of a cluster member: its Raft cores, the leaders, the
/// members and the counters. `copy` is the progress of this node's snapshots.
raft_snapshot snapshot_of(const roster& all, const raft_snapshot::copy& copy);

/// Fills in the texts `missing` and `member::blocked` of `status`.
/// Shape: `status` already says in which groups this node has a read lease.
void explain_members(const roster& all, raft_snapshot& status);

} // namespace jindou::cluster
