#pragma once

#include "messages/log/queries/fetch_invites.hpp"
#include "storage/state/state.hpp"

#include <string>

/// Reads the invitation links of a group, and who may use them. The rules of
/// `apply` and the queries share it.
namespace jindou::storage {

/// True if a removal by name keeps the user from joining the group.
/// Shape: the Raft group has feature level 4.
result<bool> has_removal(state& in, const channel_key& group,
                         const std::string& uid);

result<invite_view> view_of(const fetch_invites& what, state& of);

} // namespace jindou::storage
