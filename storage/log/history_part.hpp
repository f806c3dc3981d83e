#pragma once

#include "messages/pools/history.hpp"

#include <optional>
#include <span>

/// A page of history that is read in several parts, because some of its
/// messages are damaged. Pure.
namespace jindou::storage {

/// Turns records into the messages of one channel. One that is empty, or no
/// message of this channel, is missing; a tombstone is neither.
/// Shape: `records[i]` is the message `seqs[i]`.
history history_of(const channel_key& channel,
                   std::span<const message_seq> seqs,
                   std::span<const shared_bytes> records);

/// Where the page goes on for as many messages as it lacks, when `seqs` have
/// brought only `found`; nothing if it ends with them.
/// Shape: `seqs` ascend.
std::optional<history_range> rest_of(const history_range& page,
                                     std::span<const message_seq> seqs,
                                     std::size_t found);

/// Adds a part that lies beyond all of `to`, seen from where the page begins.
void add_part(history& to, history&& part, history_range::order which);

} // namespace jindou::storage
