#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/pools/views.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Raises the `archived_until` of each chat past the system lines and quiet
/// presses that begin there, because they bring no archived chat back. It reads
/// nothing for other chats. If a Raft group is down, they count as messages.
waiting<result<void>> skip_system_lines(node_call& call, std::string uid,
                                        std::vector<conversation_view>& page);

} // namespace jindou::actors::http
