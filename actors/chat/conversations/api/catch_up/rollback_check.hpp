#pragma once

#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"
#include "actors/http/api/http_call.hpp"

/// Detects that the data directory was replaced with an older copy, such as a
/// disk image. The log then reuses the positions that devices already have.
/// `home` is the user of the cursor. The call must have passed the read barrier
/// of that user's Raft group.
namespace jindou::actors::http {

/// True if the store has lost a part of the log that `x` covers.
waiting<result<bool>> is_rolled_back(http_call& call, data_owner home,
                                     const sync_cursor& x);

/// Adds what `is_rolled_back` needs to a cursor whose round has begun.
waiting<result<void>> mark_cursor(http_call& call, data_owner home,
                                  sync_cursor& x);

} // namespace jindou::actors::http
