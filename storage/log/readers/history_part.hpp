#pragma once

#include "messages/pools/history.hpp"

#include <optional>
#include <span>

/// Helpers for reading a page of message history in several parts. A further
/// part is needed when some messages of the page turn out to be corrupt. Pure.
namespace jindou::storage {

/// Decodes log records into the messages of one channel. A record that is empty
/// or is not a message of this channel is listed in `history::missing`. The
/// tombstone of an expired message is skipped and does not count as missing.
/// Shape: `records[i]` is the record of the message `seqs[i]`, unless that
/// message is in `revised`.
history history_of(const channel_key& channel,
                   std::span<const message_seq> seqs,
                   std::span<const shared_bytes> records,
                   std::span<const stored_message> revised = {});

/// Returns the range to read next when only `found` of the messages `seqs` were
/// readable. The range continues the page and asks for as many messages as are
/// lacking. Returns nothing if none are lacking or the page's range is used up.
/// Shape: `seqs` is in ascending order.
std::optional<history_range> rest_of(const history_range& page,
                                     std::span<const message_seq> seqs,
                                     std::size_t found);

/// Adds the next part of a page to `to`, keeping the messages in ascending
/// order.
/// Shape: `part` is older than all of `to` if `which` is `newest`, and newer
/// otherwise.
void add_part(history& to, history&& part, history_range::order which);

} // namespace jindou::storage
