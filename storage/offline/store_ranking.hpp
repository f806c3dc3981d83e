#pragma once

#include "storage/error.hpp"
#include "storage/start/start_report.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Compares the stores of cluster members, to find the one from which a new
/// cluster loses the least.
namespace jindou::storage {

/// How much of the cluster's history one store has.
struct store_extent {
  /// The last entry of a Raft log. As in an election, the greater one belongs
  /// to the log that is more up to date.
  struct log_end {
    raft::term_t term = 0;
    raft::log_index index = 0;

    auto operator<=>(const log_end&) const = default;
  };

  node_id node = 0;
  std::string cluster_id = {};
  /// See `member_list::origin`. It is empty if the store has no member list.
  std::string cluster_origin = {};
  /// Indexed by group. A corrupt replica has a zero.
  std::vector<log_end> ends = {};
  /// The numbers of Raft groups whose replica is incomplete, or corrupt.
  std::size_t incomplete = 0, corrupt = 0;
  std::size_t corrupt_messages = 0;
  std::string data_uuid = {};

  /// Returns the sum of the last log indexes.
  std::uint64_t entries() const;

  bool complete() const {
    return incomplete == 0 && corrupt == 0;
  }
};

store_extent extent_of(const start_report& x);

/// Reads a data directory or a backup without changing it. It reads only the
/// end of each log, so the time does not depend on the size of the store.
/// Errors: see `open_unchanged`.
result<store_extent> read_extent(const std::string& dir);

/// True if the logs of all stores can be compared with each other.
bool of_one_cluster(const std::vector<store_extent>& all);

/// Returns about how many log entries `x` lacks that another store has.
/// Shape: `all` contains `x`, and `of_one_cluster(all)` is true.
std::uint64_t entries_lacking(const store_extent& x,
                              const std::vector<store_extent>& all);

/// Returns the position of the best store. A complete store is better than any
/// other. Then the fewest lacking entries decide, and then the fewest corrupt
/// messages.
/// Shape: `all` is not empty, and `of_one_cluster(all)` is true.
std::size_t best_store(const std::vector<store_extent>& all);

} // namespace jindou::storage
