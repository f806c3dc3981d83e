#pragma once

#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/site.hpp"

namespace jindou::whole {

/// Checks guarantee V12, which must hold at every moment. A node considers a
/// user offline exactly if the user has no master device on this node or a
/// linked node. Both results are allowed while an update is in flight or a link
/// is failing.
void check_offline(ledger& x, site& nodes, nanos now);

/// Checks guarantee V9 after an idle period. Every node must know exactly the
/// open sessions, and no user may have two master devices.
void check_presence(ledger& x, const site& nodes);

} // namespace jindou::whole
