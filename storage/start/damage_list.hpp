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

/// Damaged rows that are remembered; more are passed over all the same.
constexpr std::size_t damaged_rows_max = 1'000;

/// Names a message for people.
std::string words_of(const channel_key& channel, message_seq seq);

/// What the store keeps of a damaged row: a row of `store_meta`.
row_put put_of(const damaged_row& x);

/// The key of that row.
std::string name_of(const damaged_row& x);

/// Reads such a row; nothing if it is another one.
std::optional<damaged_row> damaged_row_of(std::string_view name,
                                          std::string_view what);

/// The damaged rows of the store that cost only themselves. Whoever meets one
/// says so here. Any thread.
class damage_list {
public:
  using listener = std::function<void(const damaged_row&)>;

  /// `known`: found by earlier starts. `on_new` has each other one noted in the
  /// store; it must not block.
  explicit damage_list(const std::vector<damaged_row>& known = {},
                       listener on_new = {});

  /// Notes a row, and logs it if nobody knew.
  void add(damaged_row x);

  /// Returns where the damaged rows of the log lie.
  std::vector<position> positions() const;

  /// That row of the log is whole again; the caller drops its note.
  void forget(position pos);

  /// Retention is about to take that row. Returns whether it was damaged.
  bool removed(position pos);

  /// Counts those. A row that is missed may be no damage if this has moved
  /// since its position was looked up.
  std::uint64_t removals() const {
    return removals_;
  }

  /// Retention is about to take these blocks. Returns the damaged ones.
  std::vector<damaged_row> removed(const row_drop_range& blocks);

  std::size_t size() const;

  /// Names one of them; empty if there is none.
  std::string first() const;

private:
  listener on_new_;
  std::atomic<std::uint64_t> removals_{0};
  mutable std::mutex mutex_;
  std::map<std::pair<table, std::int64_t>, std::string> rows_;
};

} // namespace jindou::storage
