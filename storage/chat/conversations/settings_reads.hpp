#pragma once

#include "messages/chat/conversations/fetch_settings.hpp"
#include "messages/pools/views.hpp"
#include "storage/state/state.hpp"

#include <string>
#include <vector>

/// Reads what a user has chosen for each conversation.
namespace jindou::storage {

/// Adds the archive and unread marks to a user's conversations, with one scan.
/// Shape: `all` is sorted by channel.
result<std::vector<conversation_view>>
with_inbox_marks(state& in, const std::string& uid,
                 std::vector<conversation_view> all);

result<std::vector<keyed::settings_row>> view_of(const fetch_settings& what,
                                                 state& of);

} // namespace jindou::storage
