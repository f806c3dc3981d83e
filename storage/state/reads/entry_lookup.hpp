#pragma once

#include "storage/entry_places.hpp"
#include "storage/state/replica_store.hpp"

namespace jindou::storage {

/// Returns the term of the entry `index` according to the state checkpoint. A
/// state checkpoint keeps only the most recent terms, so the result is 0 for
/// older entries.
raft::term_t known_term(const cut_row& mark, raft::log_index index);

/// Finds where the Raft log entries from index `first` on are stored in this
/// node's store. The result ends at index `last` or earlier.
/// Errors: `fault::not_found` if `first` is not applied or was trimmed, or if
/// it starts a log whose replay would not rebuild the state. The requester then
/// needs a snapshot. Also a corruption error if the index row that locates
/// `first` is corrupt, and disk I/O errors.
result<entry_places> locate_entries(replica_store& of, raft::log_index first,
                                    raft::log_index last);

} // namespace jindou::storage
