#pragma once

#include "storage/sqlite.hpp"

namespace jindou::storage {

/// Fills the `expired_seqs` of all channels from their tombstones, which alone
/// said so in format 5. Reads the log once if retention has ever trimmed it,
/// and passes over what is damaged.
/// Shape: inside the transaction of the migration.
result<void> count_tombstones(connection& db);

} // namespace jindou::storage
