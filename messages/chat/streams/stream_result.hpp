#pragma once

#include "messages/chat/streams/message_event.hpp"

#include <span>

/// Says which of its streams stands for a message. Pure.
namespace jindou {

/// Returns the main stream or, without one, the first other stream. It is null
/// if there is none, and never a stream that has had a private event.
const stream_state* shown_among(std::span<const stream_state> all);

/// Returns that stream only if it, or the whole message, has finished.
const stream_state* result_among(std::span<const stream_state> all);

} // namespace jindou
