#pragma once

#include "messages/log/entries/store.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <functional>

namespace jindou::storage {

/// Returns the position of the last row of the table `log`, or 0 if it is
/// empty.
result<position> last_log_position(connection& db);

/// Receives a log row. Returns false to stop the scan.
using log_visitor = std::function<bool(position, byte_span)>;

/// Visits the log rows from `first` to `last` in order, and continues after
/// corrupt pages. A position that cannot be read is visited with no bytes.
/// Returns the position at which to continue, which is above `last` at the end.
/// Shape: the caller's transaction, if any, does not write. SQLite rejects all
/// writes of a transaction that has read a corrupt page.
result<position> scan_log_rows(connection& db, position first, position last,
                               const log_visitor& visit);

} // namespace jindou::storage
