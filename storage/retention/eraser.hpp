#pragma once

#include "storage/sqlite.hpp"
#include "storage/start/damage_list.hpp"

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace jindou::storage {

/// What to delete in one flush.
struct erasure_step {
  state_change change;
  /// Of the log.
  std::size_t rows = 0;
  /// What that rewrites of the file, roughly.
  std::size_t bytes = 0;
};

/// Deletes the rows of the log that cuts have given up, in sweeps through the
/// file. Channels and groups share each page, so in their order a row would
/// cost a page. The further it falls behind, the more rows a page takes along.
/// It only reads, and keeps a bit for each position. A sweep that is broken off
/// is repeated.
class eraser {
public:
  /// `damage` may be null.
  eraser(connection& db, damage_list* damage);

  /// Begins a sweep over all that is given up by now.
  void begin();

  bool busy() const {
    return loading_ || !keys_.empty();
  }

  /// Returns the next rows, until they pass `bytes`. Has read their pages, so
  /// the writer does not wait for the disk.
  /// Shape:  `busy`; steps are written in their order.
  /// Errors: those of reading the store; then it must `begin` again.
  result<erasure_step> step(std::size_t bytes);

private:
  static constexpr position chunk = 1'024;

  result<void> load();
  result<void> read_trims();
  position take_first();
  result<void> erase(position pos, erasure_step& out);

  connection& db_;
  damage_list* damage_;
  statement given_up_;
  statement row_;
  /// Of the rows of `erasure` that this sweep has read; they go last.
  std::vector<std::int64_t> keys_;
  std::map<position, std::bitset<chunk>> left_;
  std::map<group_id, raft::log_index> trimmed_;
  position taken_ = 0;
  position erased_ = 0;
  bool loading_ = false;
  bool damage_told_ = false;
};

} // namespace jindou::storage
