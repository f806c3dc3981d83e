#pragma once

#include "tests/whole_cluster/defect.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace jindou::whole::deletion {

/// Like `live_through`, for nodes that run the services which delete data. The
/// back end uses them for `length`, and then all that is due must go.
[[noreturn]] void live_for(std::chrono::days length, std::uint64_t seed,
                           defect broken, const std::string& folder);

} // namespace jindou::whole::deletion
