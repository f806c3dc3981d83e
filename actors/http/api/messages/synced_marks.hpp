#pragma once

#include "actors/http/api/node_calls.hpp"

#include <string>
#include <vector>

/// How far the last /message/sync has told a user. A node alone keeps that in
/// memory, a cluster in the log: /message/syncack may reach another node.
namespace jindou::actors::http {

/// Replaces what was told before.
waiting<result<void>> keep_synced(http_call& call, const std::string& uid,
                                  std::vector<read_mark> marks);

/// Notes that the user has read so far.
waiting<result<void>> acknowledge_synced(http_call& call,
                                         const std::string& uid);

} // namespace jindou::actors::http
