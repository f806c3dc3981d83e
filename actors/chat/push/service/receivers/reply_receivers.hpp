#pragma once

#include "actors/chat/push/service/push_rules.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/chat/threads/thread_queries.hpp"

#include <span>

namespace jindou::actors::device_push {

/// Adds what the store has said about the reply of `to`.
void take_receivers(reply_receivers found, arrival& to);

/// Adds the author of each reply's root and the last writers of its thread to
/// its `mentions`, and finds the quiet presses. If a read fails, the reply
/// counts like any other message.
waiting<void> add_reply_receivers(node_call& call, std::span<arrival> all);

} // namespace jindou::actors::device_push
