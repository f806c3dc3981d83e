#pragma once

#include "storage/sqlite.hpp"

namespace jindou::storage {

/// Returns the replica whose cut covers the row at a position, or null: the
/// blocks of its log name each one. What such a row did is in the tables, so a
/// start has no need of it.
result<const replica_start*>
covering(connection& db, const std::vector<replica_start>& among, position pos);

/// Returns the position of the last row that the cut covers; 0 if nothing says
/// it.
result<position> last_covered(connection& db, const replica_start& x);

} // namespace jindou::storage
