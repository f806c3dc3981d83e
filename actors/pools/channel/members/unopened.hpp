#pragma once

#include "messages/raft/cluster.hpp"

namespace jindou::actors {

/// Proposes the creation of conversations, but only for the users in `x` that
/// do not have the conversation yet. This check is a cheap local read, while a
/// log entry costs work and a disk write on every node. The proposer gets a
/// response even if no user is left.
/// Shape: `x` contains exactly one `conversations_open` command.
void propose_unopened(const group_ports& ports, const propose_ptr& x);

} // namespace jindou::actors
