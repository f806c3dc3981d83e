#pragma once

#include "storage/error.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Where a store comes from. Ids of node and cluster do not tell: an empty
/// directory gets the same from the options.
struct store_lineage {
  std::string data_uuid;
  /// Of the directory in which its history began; restores keep it.
  std::string origin_uuid;
  /// Units: ms since 1970; 0: never.
  std::uint64_t restored_at = 0;

  /// Says whether a backup is of this store, or of one whose place it has
  /// taken since. Units: `begun` in s since 1970.
  bool owns(const store_lineage& backup, std::int64_t begun) const;
};

/// Returns that of a store whose identity was read.
store_lineage lineage_of(const start_report& x);

/// Whom a backup is restored for. With members of which another one founds, it
/// becomes a guest that gets the log behind the copy.
struct restore_target {
  node_id node = 1;
  /// As configured; may be empty.
  std::string cluster_id = {};
  /// The founder first; nobody for a node alone.
  std::vector<node_id> members = {};
  /// It leaves the cluster of the backup and becomes a new one.
  bool alone = false;
};

/// Returns what makes of a copy the directory `data_uuid`, with replicas that
/// cannot vote as those that it was made from.
/// Errors: `fault::membership`, with what to do instead.
result<state_change> new_identity(const start_report& copy,
                                  const restore_target& to,
                                  const std::string& data_uuid,
                                  std::int64_t now_ms);

} // namespace jindou::storage
