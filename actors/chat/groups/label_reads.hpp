#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <vector>

/// Reads the labels of groups, as label lists
/// (`messages/chat/groups/labels.hpp`).
namespace jindou::actors {

/// Returns the label lists in the order of `channels`. It reads nothing for a
/// channel that is no group.
waiting<result<std::vector<std::string>>>
read_labels(node_call& call, std::vector<channel_key> channels);

/// A chat with its label list.
struct labelled_chat {
  conversation_view of;
  std::string labels = {};
};

/// Returns those of `some` that have every label of any list in `wanted`. The
/// others count as fewer rows of the call.
waiting<result<std::vector<labelled_chat>>>
keep_labelled(node_call& call, std::vector<conversation_view> some,
              std::span<const std::string> wanted);

/// Returns the first `limit` chats of a user after `after` that have every
/// label of the list `wanted`, in the order of their channels. A label gives no
/// access, so the caller must still apply the read rule.
waiting<result<std::vector<conversation_view>>>
read_chats_with(node_call& call, std::string uid, std::string wanted,
                channel_key after, std::size_t limit);

/// The same for the chats with `channels`. It reads no other chat of the user.
waiting<result<std::vector<conversation_view>>>
read_named_chats(node_call& call, std::string uid, std::string wanted,
                 std::set<channel_key> channels);

} // namespace jindou::actors
