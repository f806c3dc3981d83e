#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// What a data directory takes of its disk. Units: bytes.
struct store_size {
  /// Pages of the store that hold something, and those that will be used again.
  std::uint64_t used = 0, reusable = 0;
  std::uint64_t wal = 0;
  std::uint64_t reserve = 0;
};

/// Measures the directory of a running node; reads one page.
result<store_size> size_of_store(const std::string& dir);

} // namespace jindou::storage
