#pragma once

#include "messages/catalog/look_up.hpp"
#include "messages/pools/reads.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

/// Returns a record with the facts of a message that no edit changes, such as
/// its id and its time. If the log row is erased, it is the revision's record.
/// It is empty if neither can be read. Its payload can be outdated.
result<byte_vector> facts_record(state& in, channel& of, message_seq seq);

/// Returns the latest record of a message, which can be its tombstone. It has
/// no value if the message is hidden or marked as expired. It reads no log row
/// that a replica may have erased, so all replicas get the same, unless it is
/// corrupt. Shape: `seq` is at most the channel's last one.
result<std::optional<byte_vector>> current_record(state& in, channel& of,
                                                  message_seq seq);

/// Merges the tombstones of its range into a page of history.
/// Shape: `seqs` is ascending. It has the readable messages that `x` selects.
result<void> add_tombstones(state& in, const channel& of,
                            const history_range& x,
                            std::vector<message_seq>& seqs);

/// Puts the edited and deleted messages of a page of history into
/// `to.revised`, and sets their positions to 0.
result<void> add_revisions(state& in, const channel& of, read_rows& to);

/// Returns the result of a search for a user's last message, including the
/// edited messages whose log rows are erased.
result<message_seq> last_own_message(state& in, const channel& of,
                                     const search_own& x);

result<revision_page> view_of(const fetch_revisions& what, state& of);

} // namespace jindou::storage
