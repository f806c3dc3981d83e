#pragma once

#include "messages/chat/conversations/fetch_listed_chats.hpp"
#include "storage/chat/conversations/unread_reads.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <string>
#include <vector>

/// The results are incomplete if the lifetimes are exhausted afterwards.
namespace jindou::storage {

result<bool> has_muted(state& of, const std::string& uid,
                       const channel_key& channel);

/// A chat whose Raft group cannot be read is not listed. With the depth
/// `is_alerting`, neither is one in which the user gets no alerts.
listed_chat listed_chat_of(served_replicas& replicas, const std::string& uid,
                           const conversation_view& x, attention_depth depth,
                           listing_rules rules);

std::vector<listed_chat> listed_chats_of(const fetch_listed_chats& what,
                                         served_replicas& replicas,
                                         message_lifetimes* lifetimes);

} // namespace jindou::storage
