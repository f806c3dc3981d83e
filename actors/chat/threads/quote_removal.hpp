#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstddef>

/// Removes the quotes of messages that are gone. All progress is in the
/// replicated state, so any node can run a step, also beside another one.
namespace jindou::actors {

/// Runs one step for a Raft group. Returns its work in rows, which is 0 only if
/// no stale quote is left in what this node has applied.
waiting<result<std::size_t>> remove_some_quotes(node_call call, group_id group);

/// Removes the stale quotes of a channel in which `call` has deleted messages.
/// What is left after an error or after two seconds, the leader of the
/// channel's group removes.
waiting<void> remove_quotes_of(node_call& call, channel_key channel);

} // namespace jindou::actors
