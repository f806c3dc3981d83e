#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// The size of the store file before and after `shrink`.
/// Units: bytes.
struct shrunk_store {
  std::uint64_t before = 0;
  std::uint64_t after = 0;
};

/// Rewrites the store of a data directory without its free pages, so the new
/// file contains no remains of deleted data. It gets `small_page_bytes`. The
/// old file is replaced only when the new one is complete.
/// Errors: `fault::locked` while a node uses the directory, `fault::not_found`,
/// `fault::full` and disk I/O errors.
result<shrunk_store> shrink(const std::string& data_dir);

} // namespace jindou::storage
