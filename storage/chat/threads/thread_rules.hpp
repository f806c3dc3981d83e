#pragma once

#include "messages/log/commands/command_parts.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

/// Adds the channel's last message, `x`, to the thread of its parent, and notes
/// its press. If the channel has no such parent, `x` stays a plain message.
result<void> add_to_thread(state& in, channel& of,
                           const command::append_message& x);

} // namespace jindou::storage
