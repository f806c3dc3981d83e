#pragma once

#include "storage/error.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Identifies a store and the store that it descends from. The node id and the
/// cluster id are not enough for that, because an empty data directory gets the
/// same ids from the options.
struct store_lineage {
  std::string data_uuid;
  /// The UUID of the data directory in which the store's history began. A
  /// restore keeps this value.
  std::string origin_uuid;
  /// The time when the store was restored from a backup, or 0 if it never was.
  /// Units: ms since 1970.
  std::uint64_t restored_at = 0;
  /// The `member_list::origin` of the store's cluster, or "" without a list.
  std::string cluster_origin = {};

  /// True if this store made the backup. Also true if the backup has the same
  /// origin and was started before this store was restored, or if it is from
  /// the same cluster. A replaced member has a new store with the same data.
  /// Units: `begun` is the start of the backup in seconds since 1970.
  bool owns(const store_lineage& backup, std::int64_t begun) const;
};

/// Returns the lineage of a store.
/// Shape: `read_identity` and `read_member_list` have filled `x`.
store_lineage lineage_of(const start_report& x);

/// Describes the node for which a backup is restored. If the backup is from
/// another node, which `members` lists first, the restored node becomes a
/// learner. It then receives the log entries that are newer than the backup.
struct restore_target {
  node_id node = 1;
  /// The option `cluster.id`. May be empty.
  std::string cluster_id = {};
  /// The ids of the cluster's nodes, with the bootstrap node first. Empty for a
  /// single node.
  std::vector<node_id> members = {};
  /// True if the restored node leaves the backup's cluster and starts a new
  /// cluster (`--alone`).
  bool alone = false;
  /// True if a backup may be restored although its member was still receiving
  /// the cluster's data (`--accept-incomplete`).
  bool accept_incomplete = false;
  /// The restore revokes the JWTs that were issued before this time, unless it
  /// is 0. Units: seconds since 1970.
  std::int64_t revokes_before_s = 0;
};

/// Returns the row changes that turn a copied store into the data directory
/// `data_uuid`. The replicas get new ids, so they cannot vote in the name of
/// the replicas that they were copied from.
/// Errors: `fault::membership` if the backup does not fit `to`. The error text
/// has advice for the operator.
result<state_change> new_identity(const start_report& copy,
                                  const restore_target& to,
                                  const std::string& data_uuid,
                                  std::int64_t now_ms);

} // namespace jindou::storage
