#pragma once

#include "storage/offline/offline_store.hpp"

#include <cstdint>

namespace jindou::storage {

/// What a store holds.
struct store_census {
  std::int64_t format = 0;
  std::uint64_t channels = 0;
  /// Damaged ones included.
  std::uint64_t messages = 0;
};

/// Looks at every record and where each message lies, and tells what is
/// damaged. Reads in the order of the file; keeps a bit for each row.
/// Errors: those of the disk.
result<store_census> check_store(offline_store& store);

} // namespace jindou::storage
