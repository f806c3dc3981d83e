#pragma once

#include "storage/snapshots/unused_reps.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/start/start_report.hpp"

#include <map>

namespace jindou::storage {

/// Sorts the rows above the clean position to their replicas, in order of
/// position. A gap or a damaged row behind its cut puts the replica into
/// quarantine: what the disk lost is never taken for a torn tail.
class tail_scan {
public:
  /// The rows of the reps in `unused` are skipped.
  explicit tail_scan(std::vector<replica_start>& replicas,
                     unused_reps unused = {});

  /// Takes one row. False: it is damaged.
  bool add(position pos, byte_span record);

  /// Sets aside whose row is damaged. False: nobody knows whose it is.
  bool blame(position pos, byte_span record);

private:
  replica_start* by_rep(rep_t rep);
  replica_start* by_group(group_id group);

  std::vector<replica_start>& replicas_;
  unused_reps unused_;
  std::map<rep_t, std::size_t> reps_;
};

/// Scans the log and finds the next position.
/// Errors: `fault::corrupt` for damage that cannot be pinned on a replica.
result<void> read_tails(connection& db, start_report& report);

} // namespace jindou::storage
