#pragma once

#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/site.hpp"

namespace jindou::whole {

/// V12, at any moment: a node takes for off line who has no master device on a
/// linked node. What is on its way, or behind a link in trouble, may be either.
void check_off_line(ledger& x, site& nodes, nanos now);

/// V9, after a quiet time: all know the living sessions, and none conflict.
void check_presence(ledger& x, const site& nodes);

} // namespace jindou::whole
