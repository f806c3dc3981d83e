#pragma once

#include "storage/sqlite.hpp"

namespace jindou::storage {

/// Looks once more at the rows that were found damaged earlier, and forgets
/// those that are whole: it may have been the memory, or somebody has brought
/// them back.
result<void> drop_whole_rows(connection& db, start_report& report);

} // namespace jindou::storage
