#pragma once

#include "tests/whole_cluster/defect.hpp"

#include <cstdint>
#include <string>

namespace jindou::whole {

/// Founds a cluster in `folder`, uses it among faults, lets it heal and checks.
/// Prints what happens, then `[violated] LABEL: ...` for each broken promise,
/// `[count] NAME N` and `[trace] HASH`. Ends the process, since nodes are never
/// wound up: with 0 if all is well.
[[noreturn]] void live_through(std::uint64_t seed, defect broken,
                               const std::string& folder);

} // namespace jindou::whole
