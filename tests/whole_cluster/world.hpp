#pragma once

#include "tests/whole_cluster/defect.hpp"
#include "tests/whole_cluster/member_job.hpp"

#include <cstdint>
#include <string>

namespace jindou::whole {

/// Runs one seed. It bootstraps a cluster in `folder`, uses it during failures,
/// lets it recover and checks the guarantees. `job` runs during the failures.
/// It prints the events, then
/// `[violated] LABEL: ...` for each violated guarantee, `[count] NAME N` and
/// `[trace] HASH`. It exits the process, because the nodes cannot be shut down.
/// The exit status is 0 if nothing was violated.
[[noreturn]] void live_through(std::uint64_t seed, defect broken,
                               member_job job, const std::string& folder);

} // namespace jindou::whole
