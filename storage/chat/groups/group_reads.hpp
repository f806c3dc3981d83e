#pragma once

#include "messages/chat/groups/fetch_group.hpp"
#include "storage/state/state.hpp"

#include <cstdint>

/// Reads a whole group, and its version.
namespace jindou::storage {

/// Returns that of the `group_version_row`, or 0.
/// Shape: the Raft group has feature level 9.
result<std::uint64_t> stored_version_of(state& in, const channel_key& group);

result<group_state> view_of(const fetch_group& what, state& of);

} // namespace jindou::storage
