#pragma once

#include "storage/entry_places.hpp"
#include "storage/state/replica_store.hpp"

namespace jindou::storage {

/// Returns the positions of the log entries from `first` on. The result ends at
/// `last` or earlier.
/// Errors: `fault::not_found` if `first` is not applied or has no row, a
/// corruption error if its position block is corrupt, and disk I/O errors.
result<entry_places> locate_entries(replica_store& of, raft::log_index first,
                                    raft::log_index last);

} // namespace jindou::storage
