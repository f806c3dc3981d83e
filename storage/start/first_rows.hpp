#pragma once

#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <string_view>

namespace jindou::storage {

/// The identity that new replicas get.
struct replica_origin {
  node_id node = 0;
  /// True if the replica starts without a membership. It receives one in the
  /// log or in a snapshot.
  bool learner = false;
  /// This offset is added to the id of each replica. See `replica_offset_of`.
  raft::replica_id offset = 0;
};

/// Derives an offset for replica ids from the UUID of a data directory, so that
/// each directory has its own ids. A node that lost its disk or was restored
/// from a copy must not vote under its former replica ids.
raft::replica_id replica_offset_of(std::string_view data_uuid);

/// Gives a replica a new id and clears its vote. The replica becomes the only
/// member of its group. A learner gets an empty membership instead.
void name_replica(replica_start& x, const replica_origin& as);

/// Returns a new replica without log entries. Every node starts at index 1 and
/// term 1.
replica_start first_replica(group_id group, const replica_origin& as);

/// Returns the metadata row that records the UUID of the data directory of the
/// bootstrap node, which is the node that started the cluster.
row_put bootstrap_uuid_row(std::string_view data_uuid);

/// The name of the metadata row that `member_list_row` returns.
constexpr const char* member_list_row_name = "member_list";

/// Returns the metadata row that keeps an encoded member list for the next
/// start. The caller must also call `schema::migrate_online`.
row_put member_list_row(byte_span list);

} // namespace jindou::storage
