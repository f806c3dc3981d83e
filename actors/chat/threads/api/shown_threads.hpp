#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <span>

namespace jindou::actors::http {

/// Adds `thread_root_seq` to each reply, and `reply_count` to each root.
waiting<result<void>> add_thread_roles(http_call& call,
                                       const channel_key& channel,
                                       std::span<const stored_message> messages,
                                       shown_streams& to);

/// Adds `own_choices` or `card_changed` to each card that the calling user has
/// pressed.
waiting<result<void>> add_own_choices(http_call& call,
                                      const channel_key& channel,
                                      std::span<const stored_message> messages,
                                      shown_streams& to);

/// Adds `quiet` to each quiet press that is not unread for the calling user.
waiting<result<void>>
mark_quiet_presses(http_call& call, const channel_key& channel,
                   std::span<const stored_message> messages, shown_streams& to);

} // namespace jindou::actors::http
