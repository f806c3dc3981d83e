#pragma once

#include "messages/raft/cluster.hpp"

namespace jindou::actors {

/// Removes the users that already have the conversation from proposal `x`, and
/// proposes the rest. The check is a local read, while a log entry costs work
/// and a disk write on every node. The proposer gets a response even if nothing
/// is left to propose.
/// Shape: `x` contains exactly one `conversations_open` command.
void propose_unopened(const group_ports& ports, const propose_ptr& x);

} // namespace jindou::actors
