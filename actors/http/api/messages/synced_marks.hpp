#pragma once

#include "actors/http/api/node_calls.hpp"

#include <string>
#include <vector>

/// Remembers up to which sequence numbers the last /message/sync returned
/// messages to a user. A single node keeps these marks in memory. A cluster
/// stores them in the log, because /message/syncack may reach a different node.
namespace jindou::actors::http {

/// Saves the marks of a /message/sync response. They replace the user's
/// previous marks.
waiting<result<void>> keep_synced(http_call& call, const std::string& uid,
                                  std::vector<read_mark> marks);

/// Marks the user's channels as read up to the marks saved by `keep_synced`.
waiting<result<void>> acknowledge_synced(http_call& call,
                                         const std::string& uid);

} // namespace jindou::actors::http
