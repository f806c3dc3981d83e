#pragma once

#include "storage/start/start_report.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Says why a store must not run with this list of members, and what to do;
/// empty = it may. Shape: the founder is listed first; nobody for a node alone.
std::string misfit_of(const start_report& found,
                      const std::vector<node_id>& listed);

/// Returns the number of the next start: above the last one, and above all in
/// which this node has proposed, or its proposals would be taken for old ones.
std::uint64_t next_boot(const start_report& found);

} // namespace jindou::storage
