#pragma once

#include "apps/move/v2/old_state.hpp"

#include <iosfwd>

/// The format in which a run leaves the state of v2 for the next run. Each line
/// is one JSON array. The last line has a checksum of all others.
namespace jindou::moving {

void write_state(const old_state& x, std::ostream& out);

/// Returns an empty state if the text is incomplete, corrupt or has another
/// format. The run then reads everything from v2.
old_state read_state(std::istream& in);

} // namespace jindou::moving
