#pragma once

#include "storage/sqlite/sqlite.hpp"

#include <cstdint>
#include <string>

/// Notices that a store is a copy, whose original may still run. The store
/// remembers when its data directory was created. A disk image keeps that time,
/// so this does not notice one.
namespace jindou::storage {

/// Compares the directory with what the store remembers, and stores the result
/// in the caller's transaction. A new or restored store is no copy.
result<void> note_location(connection& db, const std::string& data_dir,
                           const std::string& data_uuid);

/// Returns when a start has last found that the store was copied, or 0.
/// Units: ms since 1970.
result<std::uint64_t> read_copied_ms(connection& db);

} // namespace jindou::storage
