#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <vector>

namespace jindou::actors {

/// Call this before proposing `commands`. If they remove the owner of a user
/// group, it chooses the successor and stores that choice in the log. It skips
/// users who are banned or have never logged in, unless no other is left.
/// Below feature level 4, it writes nothing.
/// Shape: `commands` change `channel`, and outlive the result.
waiting<result<void>>
prepare_succession(node_call& call, channel_key channel,
                   const std::vector<command::any>& commands);

} // namespace jindou::actors
