#pragma once

#include "storage/start/damage_list.hpp"
#include "storage/state/state.hpp"

#include <cstddef>
#include <vector>

namespace jindou::storage {

class replica_store;

/// The rows that the next cut of a replica leaves to the `eraser`, in one
/// transaction with the state that says that they are gone.
class removal_overlay final : public row_removal {
public:
  /// `damage` may be null.
  removal_overlay(replica_store& of, damage_list* damage)
      : of_(of), damage_(damage) {
    // nop
  }

  result<void> drop_messages(channel& x, message_seq to) override;
  result<void> drop_entries(raft::log_index to) override;
  void drop_row(position pos) override;

  void seal(state_change& to);

  /// Counts as so many rows of other tables: a position takes a few bytes.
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
