#pragma once

#include "messages/catalog/command.hpp"
#include "storage/state/state.hpp"

#include <string>

/// Gives a streamed message a change number when it has finished, so that a
/// client which gets no EVENT frames learns its text. Below feature level 3,
/// nothing is stored.
namespace jindou::storage {

/// Call this when the event `x` has ended one of the streams `name`.
result<void> note_stream_end(state& in, const record::head& head,
                             const channel_row& of, const std::string& name,
                             const command::event_put& x);

} // namespace jindou::storage
