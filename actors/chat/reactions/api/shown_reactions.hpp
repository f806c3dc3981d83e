#pragma once

#include "actors/chat/history/api/brief_form.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <span>
#include <string>

/// Shows reactions in messages, and mentions in conversations.
namespace jindou::actors::http {

/// Adds the member `reactions` to `to`, for each message that has any. Beyond
/// the limit of `form`, and for a tallied message, it adds their counts
/// instead. Errors: `errc::too_large` beyond `limits::history_bytes_max`.
waiting<result<void>> add_reactions(http_call& call, const channel_key& channel,
                                    std::span<const stored_message> messages,
                                    shown_streams& to, const brief_form& form);

/// Returns the JSON array of the user's unread mentions, or "" without any.
/// Shape: `found` was read by `deciding_range`, with `with_reaction_state`.
waiting<result<std::string>> read_mentions(http_call& call, std::string uid,
                                           const conversation_view& of,
                                           const history& found);

} // namespace jindou::actors::http
