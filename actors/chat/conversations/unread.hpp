#pragma once

#include "messages/policy/attention.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <string_view>

/// Takes the facts of `policy::attention_of` from the results of reads. Pure.
namespace jindou::actors {

/// What decides on what a client is shown: the newest `shown` messages, and the
/// last one that the user itself sent behind what it has read.
/// Shape: `last` is the last seq of the channel.
history_range deciding_range(std::string_view uid, const conversation_view& of,
                             message_seq last, std::uint32_t shown);

/// Shape: `found` was read by `deciding_range`.
policy::attention_facts facts_of(const history& found, bool muted = false);

/// With these facts, a chat can seem more unread than it is.
policy::attention_facts facts_of(const channel_end& end, bool muted = false);

/// Decides with the facts of a `history` or a `channel_end`.
policy::attention reading_of(const conversation_view& of, const auto& found,
                             bool muted = false) {
  return policy::attention_of(of, facts_of(found, muted));
}

/// The last message that can be read, or where all are damaged the last one.
message_seq newest_of(const history& found);

} // namespace jindou::actors
