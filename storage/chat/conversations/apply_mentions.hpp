#pragma once

#include "messages/catalog/command.hpp"
#include "storage/state/state.hpp"

/// These functions find no channel, so a pointer to one stays valid.
namespace jindou::storage {

/// Stores the mentions of a new or edited message, for the users who may read
/// the channel. So invented uids cost no rows, and the export of a stranger
/// does not name the channel.
result<void> add_mentions(state& in, channel& of, message_seq seq,
                          const command::append_message& x);

/// Replaces the mentions of an edited message.
result<void> replace_mentions(state& in, channel& of, message_seq seq,
                              const command::append_message& x);

} // namespace jindou::storage
