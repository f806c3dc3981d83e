#pragma once

#include <cstdint>

namespace jindou::command::channel_flags {

/// The erasure of a user has deleted conversations that only the first message
/// of this channel creates. So later messages create them too. It needs feature
/// level 2.
constexpr std::uint32_t lost_conversations = 64;

} // namespace jindou::command::channel_flags
