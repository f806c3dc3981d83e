#pragma once

#include "storage/schema/replica_rows.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/state/formats/block.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <vector>

namespace jindou::storage {

/// Maps between the log indexes and the positions of one replica, up to one
/// state checkpoint. It needs 8 bytes per 64 entries, plus a limited cache.
class log_positions {
public:
  using block = std::array<position, position_block::capacity>;

  log_positions(connection& db, const cut_row& checkpoint);

  /// Reads all position blocks of the log. It replaces a corrupt block by
  /// searching the table `log` for its entries.
  result<void> load();

  /// Returns the position of an entry. Its row may have been deleted.
  /// Shape: `index` is between 1 and the index of the state checkpoint.
  result<position> position_of(raft::log_index index);

  /// Returns the index of the last entry at or before `pos`, or 0 for position
  /// 0.
  result<raft::log_index> index_at(position pos);

  /// Frees the cache, except for what a sequential read needs.
  void shrink();

private:
  struct cached_block {
    std::uint64_t no = UINT64_MAX;
    block positions{};
  };

  result<const block*> block_at(std::uint64_t no);
  result<block> read_block(std::uint64_t no);
  result<void> rebuild(std::uint64_t no, position after);
  std::size_t entries_in(std::uint64_t no) const;

  connection* db_;
  statement stored_;
  rep_t rep_;
  raft::log_index applied_;
  byte_vector open_;
  /// The first position of each block.
  std::vector<position> firsts_;
  std::vector<cached_block> cache_;
  std::map<std::uint64_t, block> rebuilt_;
};

} // namespace jindou::storage
