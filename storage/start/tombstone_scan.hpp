#pragma once

#include "storage/sqlite.hpp"

namespace jindou::storage {

/// Builds each channel's set of expired sequence numbers when a store is
/// upgraded from format 5. That format marked an expired message only by a
/// placeholder (tombstone) in its log row. The function reads the whole log
/// once, but only if retention has ever trimmed the log. It skips corrupt rows.
/// Shape: the caller has started the transaction of the migration.
result<void> count_tombstones(connection& db);

} // namespace jindou::storage
