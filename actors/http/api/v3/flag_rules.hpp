#pragma once

#include "actors/chat/groups/api/channel_requests.hpp"
#include "messages/dialects.hpp"

namespace jindou::actors::http {

/// Returns the order for a request of /channel or /channel/info, whose flags
/// mean something else in each dialect. `is_upgraded` says whether the cluster
/// has send bans for chats. Pure.
result<channel_order, api_error>
order_in_dialect(channel_request x, dialect speaks, bool is_upgraded);

} // namespace jindou::actors::http
