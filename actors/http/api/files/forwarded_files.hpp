#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/basics/ids.hpp"

#include <set>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// Returns those of `keys` that were made for `channel`, or were forwarded to
/// it. It reads the store only for well-formed keys of other channels.
waiting<result<std::set<std::string>>>
files_of_channel(node_call& call, channel_key channel,
                 std::vector<std::string> keys);

} // namespace jindou::actors::http
