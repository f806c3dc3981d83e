#pragma once

#include "messages/log/commands/command.hpp"
#include "storage/state/state.hpp"

#include <string>
#include <vector>

/// Gives a streamed message a change number when it has finished, so that a
/// client which gets no EVENT frames learns its text. Below feature level 3,
/// nothing is stored.
namespace jindou::storage {

/// Call this when the event `x` has ended one of the streams `name`.
result<void> note_stream_end(state& in, const record::head& head,
                             const channel_row& of, const std::string& name,
                             const command::event_put& x);

/// Deletes the change numbers of the messages from `first` to `last`.
result<void> drop_finished_streams(state& in, const channel_key& channel,
                                   message_seq first, message_seq last);

/// The same for all messages of a channel.
void drop_finished_streams(state& in, const channel_key& channel);

} // namespace jindou::storage
