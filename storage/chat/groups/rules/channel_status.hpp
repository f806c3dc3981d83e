#pragma once

#include "messages/catalog/command.hpp"
#include "storage/state/state.hpp"

#include <cstdint>

namespace jindou::storage {

/// Call this when the entry `index` has changed a channel's flags from
/// `before`. It notifies the members of a ban or a disbanding. A disbanded
/// group loses its pins, because nobody could remove them.
result<void> note_status(state& in, raft::log_index index, const channel_row& x,
                         std::uint32_t before);

/// Raises the version of a send ban. Call this after each change of its flag.
result<void> note_send_ban(state& in, const channel_key& of, bool banned);

/// False if the flags say only that the channel has had a record or messages.
bool has_settings(std::uint32_t flags);

bool is_frozen(const channel_row& x);

/// True if a freeze of the channel forbids this message or edit.
bool is_frozen_for(const channel_row& x, const command::append_message& body);

/// Checks the change of a user, if the command's rule has not read the channel.
/// Returns `errc::frozen` or `errc::none`.
result<errc> check_not_frozen(state& in, const channel_key& channel);

} // namespace jindou::storage
