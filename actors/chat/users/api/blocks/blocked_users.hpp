#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/reactions/reaction_queries.hpp"

#include <algorithm>
#include <string>
#include <vector>

/// Applies the blocks of a user to that user's reads.
namespace jindou::actors::http {

/// Returns the users whom `uid` has blocked. It is null if there are none, and
/// without `moderation.on`. A call reads the list only once.
/// Shape: `uid` is the same throughout a call.
waiting<result<blocked_uids>> read_blocked(http_call& call, std::string uid);

/// Removes the reactions or votes of those whom the caller has blocked. The
/// manager gets all.
template <class Row>
waiting<result<void>> omit_blocked(http_call& call, std::vector<Row>& rows) {
  if (rows.empty() || !call.caller.is_user())
    co_return result<void>{};
  CO_TRY(found, co_await read_blocked(call, call.caller.user().uid));
  if (const auto& uids = found)
    std::erase_if(rows, [&uids](const Row& x) {
      return std::ranges::binary_search(*uids, x.uid);
    });
  co_return result<void>{};
}

} // namespace jindou::actors::http
