#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/basics/ids.hpp"

#include <set>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// Returns those of `keys` whose files the readers of `channel` may get. A
/// managed key needs a live hold. An older one must have been made for
/// `channel`, or have been forwarded to it.
waiting<result<std::set<std::string>>>
files_of_channel(node_call& call, channel_key channel,
                 std::vector<std::string> keys);

} // namespace jindou::actors::http
