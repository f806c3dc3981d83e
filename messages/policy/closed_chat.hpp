#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/rejection_cause.hpp"

#include <cstdint>

namespace jindou {
struct option_values;
} // namespace jindou

/// The rules that close a whole chat, whatever its lists say. `flags` are its
/// `command::channel_flags`. Pure.
namespace jindou::policy {

/// Returns the error of a banned or disbanded chat. As in WuKongIM v2, the
/// channels of services ignore these two flags.
ruling of_closed_chat(const channel_key& chat, std::uint32_t flags);

/// Returns the error of a chat with a send ban.
ruling of_send_ban(std::uint32_t flags);

/// Applies both rules to a sender, in the order of the dialect. The system
/// accounts and the back end are trusted.
ruling of_closed_for_sender(const channel_key& chat, std::uint32_t flags,
                            bool is_trusted, const option_values& options);

/// Returns the error for the types that WuKongIM v3 uses for agent groups and
/// threads, if the dialect rejects them.
ruling of_channel_type(std::uint64_t type, const option_values& options);

} // namespace jindou::policy
