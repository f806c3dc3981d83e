#pragma once

#include "actors/node_api/call_loop.hpp"
#include "apps/node/retention/retention_runner.hpp"

#include <cstdint>

namespace jindou::app {

/// Deletes revocations of JWTs that no token needs any more, in the groups that
/// this node leads. To keep the applier's pause short, it looks only at the
/// users whose hash begins with the byte `part`. After a failure, the next
/// round over all parts finds the same values again.
void sweep_revocations(const retention_options& options,
                       actors::call_loop& loop, std::uint8_t part);

} // namespace jindou::app
