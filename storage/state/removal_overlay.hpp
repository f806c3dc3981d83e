#pragma once

#include "storage/start/damage_list.hpp"
#include "storage/state/overlay.hpp"
#include "storage/state/state.hpp"

#include <cstddef>
#include <vector>

namespace jindou::storage {

class replica_store;

/// The rows that the next cut of a replica takes out of the log. So they go in
/// one transaction with the state that says that they are gone.
class removal_overlay final : public row_removal {
public:
  /// `damage` may be null.
  removal_overlay(replica_store& of, damage_list* damage)
      : of_(of), damage_(damage) {
    // nop
  }

  result<void> drop_messages(channel& x, message_seq to) override;
  result<void> drop_entries(raft::log_index to) override;
  void bury(position pos, byte_vector tombstone) override;
  bool is_buried(position pos) const override;

  void seal(state_change& to);
  void done();

  /// Counts as so many rows of other tables, which lie closer together.
  std::size_t open() const {
    return 8 * rows_.open();
  }

private:
  void replace(position pos, std::optional<byte_vector> by);

  replica_store& of_;
  damage_list* damage_;
  overlay<position, byte_vector> rows_;
  std::vector<row_drop_range> blocks_;
};

} // namespace jindou::storage
