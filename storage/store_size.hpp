#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

class connection;

/// The disk space that a data directory uses.
/// Units: bytes.
struct store_size {
  /// `used` is the size of the pages that hold data. `reusable` is the size of
  /// the free pages inside the store file.
  std::uint64_t used = 0, reusable = 0;
  std::uint64_t wal = 0;
  std::uint64_t reserve = 0;
};

/// Returns `used` and `reusable` of an open store.
result<store_size> size_of_pages(connection& db);

/// Measures a data directory, also while a node uses it. It reads only one page
/// of the store.
result<store_size> size_of_store(const std::string& dir);

} // namespace jindou::storage
