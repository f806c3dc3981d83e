#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

/// Remembers for each channel the last sequence number (the mark) that
/// /message/sync returned to a user, so that /message/syncack can acknowledge
/// it. A single node keeps these marks in memory. A cluster stores them in the
/// log, because /message/syncack may reach a different node.
namespace jindou::actors::http {

/// Saves up to which sequence number a /message/sync response has returned the
/// messages of each channel. These `marks` replace the user's previous ones.
waiting<result<void>> keep_synced(http_call& call, const std::string& uid,
                                  std::vector<read_mark> marks);

/// Marks the user's channels as read up to the sequence numbers that the last
/// /message/sync returned. `keep_synced` has saved these numbers.
waiting<result<void>> acknowledge_synced(http_call& call,
                                         const std::string& uid);

} // namespace jindou::actors::http
