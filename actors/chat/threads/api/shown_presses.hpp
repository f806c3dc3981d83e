#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <span>

namespace jindou::actors::http {

/// Adds the verdict and the state to each press. For a user, it also adds
/// `presses_ended_version` to each edited card, so that a client knows when to
/// read its presses again.
waiting<result<void>> add_press_states(http_call& call,
                                       const channel_key& channel,
                                       std::span<const stored_message> messages,
                                       shown_streams& to);

} // namespace jindou::actors::http
