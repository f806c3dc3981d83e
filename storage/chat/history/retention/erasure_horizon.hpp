#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/store_health.hpp"

#include <cstdint>
#include <map>
#include <utility>

namespace jindou::storage {

/// How far one replica of this node has got. All values are log indexes.
struct replica_progress {
  /// The last entry that is applied in memory and may have removed something.
  raft::log_index awaited = 0;
  /// The last entry that a state checkpoint on disk covers. The following two
  /// values are from that checkpoint.
  raft::log_index saved = 0;
  /// Entries up to here can hold copies of removed payloads, for example as
  /// duplicates. Trimming the log releases these entries.
  raft::log_index trim_goal = 0;
  raft::log_index trimmed = 0;
  /// The deletion mark. It is at most `trim_goal`.
  raft::log_index deleted = 0;
};

/// Finds the time before which all removals are listed in the table `erasure`.
/// A sweep of the eraser that starts now erases all of them. A removal is
/// listed when a state checkpoint has saved it, and when the log is trimmed
/// past the other entries that can hold its payloads.
class erasure_horizon {
public:
  using replicas = std::map<group_id, replica_progress>;

  /// Takes the progress of all healthy replicas. When it was read, they had
  /// applied all entries that were committed before `now_ms`.
  void observe(std::int64_t now_ms, const replicas& all);

  /// Units: ms since 1970. 0 if no such time is known yet.
  std::int64_t listed_to_ms() const {
    return listed_to_ms_;
  }

  /// True if edits, deletions or drops have released data since the last call
  /// of `begin_sweep`, or between the last two calls. The current sweep erases
  /// that data or delays its erasure, so it must be fast.
  bool is_urgent() const {
    return deletions_ != deletions_swept_;
  }

  /// Call it when a sweep of the eraser begins.
  void begin_sweep() {
    deletions_swept_ = std::exchange(deletions_sweeping_, deletions_);
  }

private:
  using field = raft::log_index replica_progress::*;

  bool advance(const replicas& all);
  void aim_at(field goal, const replicas& all);
  bool has_reached(field progress, const replicas& all) const;

  std::int64_t listed_to_ms_ = 0;
  /// The time that becomes `listed_to_ms_` next. Its goals stay fixed, so that
  /// further traffic cannot postpone it.
  std::int64_t candidate_ms_ = 0;
  /// A sum that grows with each deletion mark and with each trim toward one.
  /// The other two are its values at the start of the last two sweeps.
  std::uint64_t deletions_ = 0;
  std::uint64_t deletions_sweeping_ = 0;
  std::uint64_t deletions_swept_ = 0;
  bool saved_ = false;
  std::map<group_id, raft::log_index> goals_;
};

/// Reads the progress of all healthy replicas.
result<erasure_horizon::replicas> read_progress(connection& db,
                                                const store_health& health);

/// True if the store still has rows that a trim, a removal or a snapshot has
/// released. They can hold text that other members have already erased.
result<bool> has_released_rows(connection& db, const store_health& health);

} // namespace jindou::storage
