#pragma once

#include "storage/backup/log/log_format.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

/// Turns the entries that have arrived into batches that continue a history.
/// Pure. A *hole* is a record without bytes, for an entry that did not arrive.
namespace jindou::storage::backup_log {

/// More entries than these are not worth a search in the store.
constexpr std::size_t holes_max = 500'000;

/// Returns the last index of each group among `applied` and `runs`.
group_indexes newest_indexes(group_indexes applied,
                             const std::vector<entry_run>& runs);

/// Returns all entries after `last`, up to `newest_indexes`. It drops those
/// that the history has, and adds holes. Returns nothing beyond `holes_max`.
/// Shape: `last` and `applied` have the same size.
std::optional<std::vector<entry_run>> continuation(group_indexes last,
                                                   std::vector<entry_run> runs,
                                                   const group_indexes& applied,
                                                   std::uint64_t now_ms);

/// Gives each entry the time of its proposal if that is earlier, and sorts the
/// entries by it. Entries that a start finds were committed before the crash.
/// Shape: there is no hole.
std::vector<entry_run> dated_back(const std::vector<entry_run>& runs);

/// Returns at least one batch. No time in them is before `last_ms`, or before
/// an earlier one. The last batch has the time `now_ms`, if possible.
std::vector<batch> batches_of(std::vector<entry_run> runs,
                              std::uint64_t last_ms, std::uint64_t now_ms);

} // namespace jindou::storage::backup_log
