#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// The result of SQLite's own check of a store file.
struct page_census {
  /// SQLite's description of each problem that it found.
  std::vector<std::string> damage;
  /// The names and sizes in bytes of the largest tables, largest first. Empty
  /// if the file is corrupt or SQLite cannot measure them.
  std::vector<std::pair<std::string, std::uint64_t>> tables;
};

/// Checks the structure of every page with SQLite's `quick_check`. It opens its
/// own connection, so it can run in parallel with `check_store`.
/// Errors: see `open_unchanged`.
result<page_census> check_pages(const std::string& dir);

} // namespace jindou::storage
