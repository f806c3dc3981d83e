#pragma once

#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/limits.hpp"
#include "storage/state/changed_channels.hpp"
#include "storage/state/state.hpp"

#include <array>

namespace jindou::storage {

/// Finds the chats in which a catch-up must look for news. It reads no row of a
/// channel, and of a long list only the start and the changed chats.
/// Shape: `of` belongs to the user's group. `slots` has the group of each slot.
result<chat_candidates>
candidates_of(const fetch_chat_candidates& what, state& of,
              changed_channels& changes,
              const std::array<group_id, limits::slots>& slots);

} // namespace jindou::storage
