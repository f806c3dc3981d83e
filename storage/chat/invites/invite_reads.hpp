#pragma once

#include "messages/chat/invites/fetch_invites.hpp"
#include "storage/state/state.hpp"

#include <cstdint>

/// Reads the invitation links of a group, and who may use them. The rules of
/// `apply` and the queries share it.
namespace jindou::storage {

/// False if a link has ended. A maker who is only silenced, or whose group is
/// frozen, keeps the links. A replica cannot see the maker's bans.
result<bool> is_live_link(state& in, const keyed::invite_row& x,
                          std::uint64_t now);

result<invite_view> view_of(const fetch_invites& what, state& of);

} // namespace jindou::storage
