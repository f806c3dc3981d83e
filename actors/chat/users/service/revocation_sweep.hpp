#pragma once

#include "actors/services/supervision/service.hpp"

#include <chrono>
#include <cstdint>

namespace jindou::actors {

/// Deletes revocations of JWTs that no token needs at `confirmed_ms`, in the
/// groups that this node leads. To keep the applier's pause short, it looks
/// only at the users whose hash begins with the byte `part`. After a failure,
/// the next round over all parts finds the same values again.
waiting<void> sweep_revocations(const service_context& context,
                                std::uint8_t part, std::uint64_t confirmed_ms,
                                std::chrono::nanoseconds token_life_max);

} // namespace jindou::actors
