#pragma once

#include "storage/state/state.hpp"

namespace jindou::storage {

/// Moves the deletion mark to the entry `index`, which is being applied. Unlike
/// after `request_trim`, the leader then waits only briefly for absent members,
/// and all nodes erase at `retention.delete-rate`.
void mark_deletion(state& in, raft::log_index index);

/// Releases the log rows of edited and deleted messages for erasure, as far as
/// a trim of the log up to the index `to` passes them.
/// Shape: call it before `keep_from` moves.
result<void> release_revised_rows(state& in, raft::log_index to);

/// Deletes the revisions of the messages from `first` to `last`.
result<void> drop_revisions(state& in, chan_t chan_no, message_seq first,
                            message_seq last);

} // namespace jindou::storage
