#pragma once

#include "messages/chat/groups/fetch_watcher_chats.hpp"
#include "storage/state/state.hpp"

#include <string_view>
#include <vector>

/// Writes and reads `keyed::watcher_chat_row`.
namespace jindou::storage {

/// Notes that `sender` has written to `group`, if that is public and the sender
/// is no member.
result<void> note_watcher_message(state& in, const channel_row& group,
                                  std::string_view sender);

result<std::vector<channel_key>> view_of(const fetch_watcher_chats& what,
                                         state& of);

} // namespace jindou::storage
