#pragma once

#include "storage/repair/repair_record.hpp"
#include "storage/state/state_tables.hpp"

#include <optional>
#include <vector>

namespace jindou::storage {

/// An entry, and whose row it is on this node.
struct own_entry {
  entry_name name;
  rep_t rep = 0;
};

/// The entries that cuts on disk cover: committed, so equal on all members.
/// Needs nothing of the applier, and nothing of a damaged row to name it.
class covered_log {
public:
  explicit covered_log(connection db);

  covered_log(const covered_log&) = delete;
  covered_log& operator=(const covered_log&) = delete;

  /// Returns which entry lies at a position, if a cut says so.
  result<std::optional<own_entry>> entry_at(position pos);

  /// Says whether the row there is that entry.
  result<bool> is_whole(position pos, const own_entry& x);

  /// Returns an entry; empty if it is not covered, or damaged.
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
