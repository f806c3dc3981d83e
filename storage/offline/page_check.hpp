#pragma once

#include "storage/error.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// What SQLite finds in the file of a store.
struct page_census {
  /// In words.
  std::vector<std::string> damage;
  /// Bytes of the largest tables, descending; none where SQLite cannot tell.
  std::vector<std::pair<std::string, std::uint64_t>> tables;
};

/// Looks at the structure of every page. It has a connection of its own, so it
/// can run beside `check_store`.
/// Errors: those of `open_unchanged`.
result<page_census> check_pages(const std::string& dir);

} // namespace jindou::storage
