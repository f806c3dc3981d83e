#pragma once

#include "actors/services/supervision/service.hpp"

#include <cstdint>

namespace jindou::actors {

/// Closes the polls whose time has come at `confirmed_ms`, in the Raft groups
/// that this node leads. They take no votes any more, but only the close
/// reports the result. After a failure, the next call finds them again.
waiting<void> sweep_polls(const service_context& context,
                          std::uint64_t confirmed_ms);

} // namespace jindou::actors
