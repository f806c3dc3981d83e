#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/policy/sanctions.hpp"

#include <string>
#include <vector>

namespace jindou::actors {

/// Returns those of `uids` whose bar or silence in a group prevents `when`,
/// sorted. It reads nothing for another kind of channel.
waiting<result<std::vector<std::string>>>
read_prevented_users(node_call& call, channel_key group,
                     std::vector<std::string> uids, policy::occasion when);

} // namespace jindou::actors
