#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Checks that none of `uids` has blocked the group, or forbids the caller to
/// add them. Then it counts them toward the limits `new_contacts` and
/// `stranger_groups`. Call it last before a client adds them. The manager can
/// add anybody.
waiting<result<void, api_error>>
admit_invitation(http_call& call, channel_key group,
                 std::vector<std::string> uids);

} // namespace jindou::actors::http
