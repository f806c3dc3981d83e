#pragma once

#include "storage/start/start_report.hpp"
#include "storage/state_change.hpp"

#include <atomic>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::storage {

/// The maximum number of corrupt rows that are remembered. Further corrupt rows
/// are still skipped, but are not listed.
constexpr std::size_t damaged_rows_max = 1'000;

/// Returns a description of a message for people, such as `message 5 of channel
/// 2/g`.
std::string words_of(const channel_key& channel, message_seq seq);

/// Returns the row of `store_meta` that records a corrupt row on disk.
row_put put_of(const damaged_row& x);

/// Returns the key under which `store_meta` records a corrupt row.
std::string name_of(const damaged_row& x);

/// Parses a row of `store_meta`. Returns nothing if the row does not record a
/// corrupt row.
std::optional<damaged_row> damaged_row_of(std::string_view name,
                                          std::string_view what);

/// The list of corrupt rows that are skipped without quarantining their
/// replica. Any code that finds such a row adds it here. Thread-safe.
class damage_list {
public:
  using listener = std::function<void(const damaged_row&)>;

  /// `known` holds the rows found at or before startup. `on_new` is called for
  /// each later finding, so that it can be recorded in the store. `on_new` must
  /// not block.
  explicit damage_list(const std::vector<damaged_row>& known = {},
                       listener on_new = {});

  /// Adds a corrupt row and logs it, unless it is already listed with the same
  /// description or the list is full.
  void add(damaged_row x);

  /// Returns the positions of the corrupt log rows in ascending order.
  std::vector<position> positions() const;

  /// Removes a repaired log row from the list. The caller must delete its
  /// record in `store_meta`.
  void forget(position pos);

  /// Removes a log row from the list because retention is about to delete it.
  /// Returns true if the row was listed.
  bool removed(position pos);

  /// Returns the number of log rows that retention has passed to `removed`. If
  /// this number has changed since a reader looked up a position, a missing row
  /// may have been deleted and need not be corrupt.
  std::uint64_t removals() const {
    return removals_;
  }

  /// Removes a range of index rows (position blocks) from the list of corrupt
  /// rows, because retention is about to delete them. Returns those that were
  /// listed.
  std::vector<damaged_row> removed(const row_drop_range& blocks);

  /// Removes the rows of a replica that a snapshot has replaced. This counts as
  /// a removal even if `rows` is empty, because that replica's rows are about
  /// to be deleted.
  void replaced(const std::vector<damaged_row>& rows);

  std::size_t size() const;

  /// Returns the description of the first corrupt row, or an empty string if
  /// there is none.
  std::string first() const;

private:
  listener on_new_;
  std::atomic<std::uint64_t> removals_{0};
  mutable std::mutex mutex_;
  std::map<std::pair<table, std::int64_t>, std::string> rows_;
};

} // namespace jindou::storage
