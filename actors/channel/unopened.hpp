#pragma once

#include "messages/raft/cluster.hpp"

namespace jindou::actors {

/// Proposes to open conversations only for those who have none: a read costs
/// this node alone, an entry every node and its disk. The proposer is answered
/// in any case. Shape: `x` is one `conversations_open`.
void propose_unopened(const group_ports& ports, const propose_ptr& x);

} // namespace jindou::actors
