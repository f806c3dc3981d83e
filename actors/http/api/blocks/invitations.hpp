#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Checks that none of `uids` has blocked the group. Then it counts those who
/// have no chat with the caller toward `rates.new-contacts-per-day`. Call it
/// last before a client adds them. The manager can add anybody.
waiting<result<void, api_error>>
admit_invitation(http_call& call, channel_key group,
                 std::vector<std::string> uids);

} // namespace jindou::actors::http
