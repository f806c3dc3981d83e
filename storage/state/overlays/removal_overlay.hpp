#pragma once

#include "storage/start/damage_list.hpp"
#include "storage/state/state.hpp"

#include <cstddef>
#include <vector>

namespace jindou::storage {

class replica_store;

/// Collects the log rows that the `eraser` must delete. The replica's next
/// state checkpoint writes this list in the same transaction as the state that
/// marks the rows as removed.
class removal_overlay final : public row_removal {
public:
  /// `damage` is the node's list of corrupt rows, and may be null. When this
  /// class deletes a corrupt position block (an index row that locates
  /// messages), it also takes the block off that list.
  removal_overlay(replica_store& of, damage_list* damage)
      : of_(of), damage_(damage) {
    // nop
  }

  result<void> drop_messages(channel& x, message_seq to) override;
  result<void> drop_entries(raft::log_index to) override;
  void drop_row(position pos) override;

  void seal(state_change& to);

  /// Estimates how much the next state checkpoint must write for the pending
  /// deletions, in table rows. The position of a log row to delete takes only a
  /// few bytes, so 16 positions count as one table row.
  std::size_t open() const {
    return rows_.size() / 16 + blocks_.size();
  }

private:
  replica_store& of_;
  damage_list* damage_;
  std::vector<position> rows_;
  std::vector<row_drop_range> blocks_;
};

} // namespace jindou::storage
