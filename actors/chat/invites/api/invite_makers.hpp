#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/chat/invites/fetch_invites.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// A ban ends the links of its user for good. The replicas of a group cannot
/// see that ban, so each call that shows or uses a link checks it.
namespace jindou::actors::http {

/// Returns the count of the user's `lifted_bans_row`, and 0 for the back end.
waiting<result<std::uint64_t>> read_lifted_bans(http_call& call,
                                                std::string uid);

/// True if the maker of a link is banned, or has been since.
waiting<result<bool>> is_ended_by_ban(http_call& call, keyed::invite_row link);

/// Takes such links out of `from`, and returns them.
waiting<result<std::vector<keyed::invite_row>>>
take_banned_links(http_call& call, invite_view& from);

} // namespace jindou::actors::http
