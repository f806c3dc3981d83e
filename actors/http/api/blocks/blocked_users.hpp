#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/reactions/reaction_queries.hpp"

#include <string>
#include <vector>

/// Applies the blocks of a user to that user's reads.
namespace jindou::actors::http {

/// Returns the users whom `uid` has blocked. It is null if there are none, and
/// without `moderation.on`. A call reads the list only once.
/// Shape: `uid` is the same throughout a call.
waiting<result<blocked_uids>> read_blocked(http_call& call, std::string uid);

/// Removes the reactions of those whom the caller has blocked. The manager gets
/// all reactions.
waiting<result<void>>
omit_blocked_reactions(http_call& call, std::vector<keyed::reaction_row>& rows);

} // namespace jindou::actors::http
