#pragma once

#include "apps/move/worker.hpp"

/// What a page of v2's messages does not say of one of them.
namespace jindou::moving {

/// Returns the header of the first message of a channel: v2 shows the oldest of
/// each page without its flags. Where it does not tell, the usual ones.
json first_header(worker& by, const channel_key& channel, const json& message);

/// Whether events may still come for a message. No run looks at it again.
bool is_streaming(const json& message);

/// Returns the streams of a message as rows of /import/events.
json streams_of(worker& by, const channel_key& channel, const json& message);

} // namespace jindou::moving
