#pragma once

#include "messages/log/queries/repair_query.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string_view>

namespace jindou::storage {

/// Returns the last imported message that counts as read for `uid`, or 0. It
/// reads nothing, and returns 0, if no imported message is above `above`.
result<message_seq> imported_read_to(state& in, const channel_row& of,
                                     std::string_view uid, message_seq above);

/// Runs when a group reaches feature level 10.
void request_search_for_reversed_chats(state& in);

/// Returns the next step of that search, or no value after its end.
result<std::optional<reversed_chats>> next_reversed_chats(state& in);

} // namespace jindou::storage
