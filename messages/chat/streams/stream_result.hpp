#pragma once

#include "messages/chat/streams/message_event.hpp"

#include <span>

/// Says which of its streams stands for a message, and how it has ended. Pure.
namespace jindou {

/// Returns the main stream or, without one, the first other stream. With
/// `has_one_end`, another stream counts only after `stream.finish`, and a step
/// never does. It is null if there is none, and never a stream that has had a
/// private event.
const stream_state* shown_among(std::span<const stream_state> all);

/// Returns that stream only if it, or the whole message, has finished.
const stream_state* result_among(std::span<const stream_state> all);

/// Returns the stream whose last event has ended the message, or null. It can
/// be private.
const stream_state* ending_among(std::span<const stream_state> all);

} // namespace jindou
