#pragma once

#include "messages/chat/marks/mark_queries.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Reads what one replica knows of read and delivery marks.
namespace jindou::storage {

/// Applies the read rule. `found` is the channel `key`, or null if it is
/// unknown.
result<bool> is_reader(state& in, const channel_key& key, const channel* found,
                       const std::string& uid);

/// Like `is_reader`, but false for an observer. Only such a user has a receipt.
result<bool> takes_part(state& in, const channel_key& key, const channel* found,
                        const std::string& uid);

/// Returns the last message before the membership of a reader. It is 0 for a
/// reader who needs no subscription.
result<message_seq> joined_after(state& in, const channel_key& key,
                                 const std::string& uid);

/// Returns the last message of a channel, or 0 if all are hidden. So no mark
/// adds a row to the purged chat of an erased user.
message_seq last_markable(const channel& x);

/// The positions are 0 if the user has no receipt.
result<receipt> receipt_of(state& in, const channel_key& channel,
                           const std::string& uid);

/// Returns the facts of one channel of a query. `in` stores the channel, and
/// `read_to` is the position of the user's conversation.
result<mark_facts> mark_facts_of(state& in, const chat_of_user& what,
                                 std::uint32_t members_max,
                                 std::optional<message_seq> read_to);

/// Returns the positions of a conversation if it certainly has no unread
/// message. `in` stores the channel.
result<std::optional<fully_read>> fully_read_of(state& in,
                                                const conversation_row& x);

/// True if a receipt of the chat has risen after a log index.
result<bool> has_new_receipts(state& in, const channel_key& channel,
                              std::uint64_t after);

result<receipt_list> view_of(const fetch_receipts& what, state& of);

result<std::vector<sender_receipts>> view_of(const fetch_receipt_senders& what,
                                             state& of);

} // namespace jindou::storage
