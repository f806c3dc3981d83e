#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/presence/presence_queries.hpp"

#include <cstdint>
#include <vector>

/// Reads and writes the stored data of presence.
namespace jindou::actors::watching {

/// Asks any number of questions, in steps between which the applier can apply
/// entries. A failure is reported in `presence_facts::error`.
waiting<std::vector<presence_facts>>
read_presence_facts(node_call& call, std::vector<presence_question> all);

/// Stores "last seen" times, with one proposal per Raft group. It leaves out a
/// time that is older than the stored one or than the user's erasure.
/// Units: `now_s` in seconds since 1970.
waiting<result<void>> store_last_seen(node_call& call,
                                      std::vector<keyed::last_seen_row> rows,
                                      std::int64_t now_s);

} // namespace jindou::actors::watching
