#pragma once

#include "messages/log/entries/record.hpp"
#include "storage/entry_places.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/store_start.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

namespace jindou {
struct stored_entries;
} // namespace jindou

namespace jindou::storage {

/// Reads stored records by position over a connection of its own. For one
/// thread at a time.
class reader {
public:
  /// Opens a store that a `log_store` of this process has open.
  static result<reader> open(const store_options& options);

  /// Returns the records at these positions, in the order asked; empty where
  /// the row is damaged or gone. All share one block of memory.
  /// Shape:  ascending positions are read fastest. The result ends early once
  ///         it has `bytes_enough`.
  /// Errors: `fault::full` when the records pass `bytes_max` together.
  result<std::vector<shared_bytes>>
  records(std::span<const position> positions, std::size_t bytes_max,
          std::size_t bytes_enough = SIZE_MAX);

  /// Returns which of the messages at these positions is the last one that
  /// `uid` sent, counted from 1; 0 = none of them. Looks no further back, and
  /// passes over what is damaged.
  result<std::size_t> last_of(std::span<const position> positions,
                              std::string_view uid);

  /// Returns the first of these entries, and as many more as are whole and fit
  /// into `bytes`.
  /// Errors: damage of the first, which `damage` is told.
  result<stored_entries> entries(const entry_places& at, std::size_t bytes,
                                 damage_list& damage);

private:
  /// Where a record lies in the block.
  struct window {
    std::size_t at = 0;
    std::size_t size = 0;
  };

  explicit reader(connection db);

  result<void> read_some(std::span<const position> positions,
                         std::size_t bytes_max, std::size_t bytes_enough,
                         byte_vector& block, std::vector<window>& out);
  result<raft::entry> entry_at(position pos, group_id group,
                               raft::log_index index, damage_list& damage);
  result<bool> is_of(position pos, std::string_view uid);
  result<void> read_groups();
  result<bool> sound(byte_span record);

  connection db_;
  statement row_;
  std::map<rep_t, group_id> groups_;
};

} // namespace jindou::storage
