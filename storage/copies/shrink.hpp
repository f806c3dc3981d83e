#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// Units: bytes.
struct shrunk_store {
  std::uint64_t before = 0;
  std::uint64_t after = 0;
};

/// Writes the store of a directory anew without its free pages, and so without
/// a trace of what was removed. The old file stays until the new one is whole.
/// Errors: `fault::locked` while a node runs, `not_found`, `full` and those of
///         the disk.
result<shrunk_store> shrink(const std::string& data_dir);

} // namespace jindou::storage
