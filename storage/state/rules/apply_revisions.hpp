#pragma once

#include "storage/state/state.hpp"

namespace jindou::storage {

/// Releases the log rows of edited and deleted messages for erasure, as far as
/// a trim of the log up to the index `to` passes them.
/// Shape: call it before `keep_from` moves.
result<void> release_revised_rows(state& in, raft::log_index to);

/// Deletes the revisions of the messages from `first` to `last`.
result<void> drop_revisions(state& in, chan_t chan_no, message_seq first,
                            message_seq last);

} // namespace jindou::storage
