#pragma once

#include "messages/log/entries/store.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <map>
#include <vector>

/// Builds each channel's set of expired sequence numbers when a store is
/// upgraded from format 5. That format marked an expired message only by a
/// placeholder (tombstone) in its log row.
namespace jindou::storage {

/// The ascending positions of the tombstones, by replica and channel.
using tombstone_positions
  = std::map<rep_t, std::map<chan_t, std::vector<position>>>;

/// Reads the whole log once, but only if retention has ever trimmed the log. It
/// skips corrupt rows and pages.
/// Shape: the transaction of the migration has not started. SQLite rejects all
/// writes of a transaction that has read a corrupt page.
result<tombstone_positions> find_tombstones(connection& db);

/// Marks the messages at these positions as expired.
/// Shape: the caller has started the transaction of the migration.
result<void> count_tombstones(connection& db, tombstone_positions all);

} // namespace jindou::storage
