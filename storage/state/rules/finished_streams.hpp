#pragma once

#include "messages/log/catch_up_queries.hpp"
#include "messages/log/command.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string>

/// Gives a streamed message a change number when it has finished, so that a
/// client which gets no EVENT frames learns its text. It needs feature level 3.
namespace jindou::storage {

/// Returns the result of a streamed message, if it has finished. That is its
/// main stream or, without one, the first stream that is not private. A stream
/// is private if its last event or any part of its content is.
result<std::optional<finished_stream>>
finished_stream_of(state& in, const channel_row& of,
                   const std::string& client_msg_no);

/// Call this when the event `x` has changed its stream to `status`.
result<void> note_stream_event(state& in, const record::head& head,
                               const channel_row& of,
                               const command::event_put& x,
                               stream_status status);

/// Deletes the notes about one message.
result<void> drop_stream_notes(state& in, const channel_key& channel,
                               const std::string& client_msg_no);

/// Deletes the notes about all messages of a channel.
void drop_stream_notes(state& in, const channel_key& channel);

} // namespace jindou::storage
