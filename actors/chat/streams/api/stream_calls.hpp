#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <span>

/// Functions with which the message endpoints read stream data.
namespace jindou::actors::http {

/// True if a page of the history has the fields of streams.
bool shows_streams(const http_call& call, bool are_asked_for);

/// Reads the streams of those `messages` that have the stream flag in their
/// `setting`. Once the result exceeds 16 MiB, the remaining streams are
/// returned without their content.
waiting<result<shown_streams>>
read_streams(http_call& call, const channel_key& channel,
             std::span<const stored_message> messages, bool snapshots = true);

} // namespace jindou::actors::http
