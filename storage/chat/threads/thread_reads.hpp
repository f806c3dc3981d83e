#pragma once

#include "messages/chat/threads/thread_queries.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/state.hpp"

#include <string>

namespace jindou::storage {

/// True if any message or tombstone of the channel is a reply.
result<bool> has_replies(state& in, const channel_key& channel);

/// Returns the root of a reply, and `seq` itself for any other message.
result<message_seq> thread_root_of(state& in, const channel_key& channel,
                                   message_seq seq);

result<thread_roles> view_of(const fetch_thread_roles& what, state& of,
                             message_lifetimes* lifetimes);
result<thread_page> view_of(const fetch_thread& what, state& of,
                            message_lifetimes* lifetimes);
result<reply_receivers> view_of(const fetch_reply_receivers& what, state& of);

/// Returns the stored verdict on the message `seq`, whose body is `x`. It is
/// `no_card` if there is none.
result<press_verdict> verdict_on(state& in, const channel& of, message_seq seq,
                                 const command::append_message& x);

} // namespace jindou::storage
