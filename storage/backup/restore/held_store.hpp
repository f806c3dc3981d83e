#pragma once

#include "storage/backup/restore/sources/source_comparison.hpp"
#include "storage/offline/store_ranking.hpp"

#include <string>

namespace jindou::storage {

/// Describes the data directory or the backup `dir`, which has `extent`.
held_data held_data_of(const std::string& dir, const store_extent& extent);

/// Reads the store of a node, which may run. Only a complete store has a known
/// position, because a quarantined replica has lost its own.
/// Errors: see `read_extent`.
result<held_data> read_store_of_node(const std::string& data_dir);

} // namespace jindou::storage
