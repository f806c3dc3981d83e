#pragma once

#include "actors/node_api/node_call.hpp"

#include <vector>

namespace jindou::actors::http {

/// Returns the stored chats that a list shows under the id of `named`, except
/// `named` itself. Before release 0.5.0, a client could send to an id that is
/// not UTF-8, and JSON has U+FFFD in place of its invalid bytes. The function
/// looks in the conversations of the users whom the id names. It reads nothing
/// for an id without U+FFFD.
waiting<result<std::vector<channel_key>>>
find_misnamed_chats(node_call& call, channel_key named);

} // namespace jindou::actors::http
