#pragma once

#include "storage/start/start_report.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Checks that a store may run with the members in `listed`. Returns an empty
/// string if it may. Otherwise returns the reason and advice for the operator.
/// Shape: `listed` is the result of `peer::configured_ids`.
std::string misfit_of(const start_report& found,
                      const std::vector<node_id>& listed);

/// Returns the boot number, which counts the starts of this node, for the next
/// start. Every proposal carries this number. So the result is higher than the
/// stored number, than the number in any stored proposal of this node, and than
/// its `boot_above` in the member list. Otherwise new proposals would be
/// ignored as old ones.
std::uint64_t next_boot(const start_report& found);

} // namespace jindou::storage
