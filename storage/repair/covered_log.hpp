#pragma once

#include "storage/repair/repair_record.hpp"
#include "storage/state/state_tables.hpp"

#include <optional>
#include <vector>

namespace jindou::storage {

/// Identifies a log entry and the local replica that stores it.
struct own_entry {
  entry_name name;
  rep_t rep = 0;
};

/// Reads log entries for the repair of corrupt rows. It reads only entries
/// whose effects are already saved in a state checkpoint. These entries are
/// committed, so they are the same on all members. The class does not use the
/// applier. It identifies an entry through the log's index (the position
/// blocks), so the entry's own row may be corrupt.
class covered_log {
public:
  explicit covered_log(connection db);

  covered_log(const covered_log&) = delete;
  covered_log& operator=(const covered_log&) = delete;

  /// Returns which log entry is stored in the row `pos`. Returns nothing if the
  /// saved state on disk does not include that entry yet.
  result<std::optional<own_entry>> entry_at(position pos);

  /// True if the row at `pos` is an intact record of the entry `x`.
  result<bool> is_whole(position pos, const own_entry& x);

  /// True if the entry `rec` of this store, which belongs at `pos`, is released
  /// for erasure.
  result<bool> is_released(position pos, byte_span rec);

  /// Returns the record of an entry. The result is empty if no state checkpoint
  /// covers the entry or its row is corrupt.
  result<byte_vector> read(entry_name name);

private:
  struct replica {
    group_id group = 0;
    rep_t rep = 0;
    raft::log_index applied = 0;
    position_block open;
  };

  result<std::vector<replica>> replicas();
  result<position> position_of(const replica& in, raft::log_index index);
  result<raft::log_index> index_of(const replica& in, position pos);

  connection db_;
  state_tables tables_;
};

} // namespace jindou::storage
