#pragma once

#include "storage/entry_places.hpp"
#include "storage/state/replica_store.hpp"

namespace jindou::storage {

/// Returns where entry `first` lies, and some behind it up to `last`.
/// Errors: `fault::not_found` unless `first` is applied and has a row; damage
///         of the block that says where it lies; those of the disk.
result<entry_places> locate_entries(replica_store& of, raft::log_index first,
                                    raft::log_index last);

} // namespace jindou::storage
