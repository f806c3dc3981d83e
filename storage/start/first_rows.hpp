#pragma once

#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <string_view>

namespace jindou::storage {

/// Who a new replica is.
struct replica_origin {
  node_id node = 0;
  /// Has no members until the log of a founder names them.
  bool guest = false;
  /// Added to the ids of its replicas.
  raft::replica_id offset = 0;
};

/// Returns an offset for the replicas of a directory that no other one has: who
/// lost a disk, or was copied, must not vote as the one that it was.
raft::replica_id replica_offset_of(std::string_view data_uuid);

/// Gives a replica its id, no vote, and as members itself or nobody.
void name_replica(replica_start& x, const replica_origin& as);

/// Returns a replica without entries. Every node begins at index 1, term 1.
replica_start first_replica(group_id group, const replica_origin& as);

/// Returns the row that keeps `start_report::founder_uuid`.
row_put founder_row(std::string_view data_uuid);

} // namespace jindou::storage
