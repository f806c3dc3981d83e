#pragma once

#include "apps/move/worker.hpp"

/// Reads the details of a message that are missing from a history page of v2.
namespace jindou::moving {

/// Returns the header flags of the first message of a channel. They need an
/// extra request, because v2 omits the flags of the oldest message of each
/// page. Returns null if v2 does not find the message.
json first_header(worker& by, const channel_key& channel, const json& message);

/// Returns `message` with its streamed content. v2.2.1 gives that content only
/// in another call. That call also has the parts of /stream/open.
answer with_stream_fields(worker& by, const channel_key& channel, json message);

/// True if the message is a stream that can still get events. Such a message
/// must not be imported yet, because later runs do not update imported
/// messages.
bool is_streaming(const json& message);

/// Returns the streams of a message as rows for POST /import/events.
/// Errors: jindou has no form for the content.
answer streams_of(worker& by, const channel_key& channel, const json& message);

} // namespace jindou::moving
