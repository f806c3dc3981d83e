#pragma once

#include "storage/log/tail_runs.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/state_change.hpp"

#include <map>

/// A replica number (rep) is unused while its rows belong to no replica. These
/// are the rows of a snapshot that is not installed, or of a replica that a
/// snapshot has replaced. The table `store_meta` has a mark for each such rep
/// until all of its rows are deleted.
namespace jindou::storage {

/// Maps each unused rep to the positions at which it can still have log rows.
using unused_reps = std::map<rep_t, position_range>;

result<unused_reps> read_unused_reps(connection& db);

/// Returns the row that marks `rep` as unused.
row_put unused_mark(rep_t rep, position_range rows);

/// Returns the operation that removes the mark of `rep`.
row_drop unused_mark_drop(rep_t rep);

/// True if the log row at `pos` belongs to an unused rep. The record can be
/// corrupt.
bool is_unused_row(const unused_reps& all, position pos, byte_span record);

} // namespace jindou::storage
