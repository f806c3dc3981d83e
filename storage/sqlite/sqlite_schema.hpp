#pragma once

#include "storage/sqlite/sqlite.hpp"

namespace jindou::storage {

/// True if the connection knows a table of this name. It asks the schema in
/// memory, so it takes no lock and reads no page.
bool knows_table(connection& db, const char* name);

} // namespace jindou::storage
