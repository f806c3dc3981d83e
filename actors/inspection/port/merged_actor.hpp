#pragma once

#include "actors/inspection/port/merged_table.hpp"

#include <string>
#include <vector>

/// Each node has its own actor for a user or channel that is active there.
/// These pure functions combine what the nodes report about one such name. The
/// responses have no column "node", and `all` is never empty.
namespace jindou::actors::inspection {

/// Merges the responses to `show` or `queue`. The rows come from all nodes. The
/// facts come from one node, which the fact "node" names. A node with rows is
/// preferred, then the node with the longest queue, then `self`.
table merged_actor(std::vector<node_answer> all, node_id self);

/// Adds to `local`, which is the result of `hold`, `step` or `release` on
/// `self`, the other nodes that have the actor in memory. `all` holds the
/// responses to `queue`.
table with_other_actors(table local, const std::vector<node_answer>& all,
                        node_id self);

/// Builds the result of `kick` from the responses to `show` for `name`, which
/// is `user:ID` or `session:NUMBER`. The columns are node, session, user,
/// device and address. The outcome is `failed` if no session was found.
table kicked_sessions(const std::vector<node_answer>& all,
                      const std::string& name);

} // namespace jindou::actors::inspection
