#pragma once

#include "storage/schema/schema.hpp"

#include <cstdint>

namespace jindou::storage {

/// SQLite writes whole pages, and most commits change a few small rows.
constexpr std::uint32_t small_page_bytes = 2'048;

/// The only size that releases before feature level 7 expect.
constexpr std::uint32_t large_page_bytes = 8'192;

/// With more pages, an erasure can leave fragments (`clear_unused_bytes`).
constexpr std::uint64_t erasable_pages_max = 1 << 25;

/// Returns the page size for a file that is written now. A store with small
/// pages can still double in size before it has `erasable_pages_max`.
inline std::uint32_t page_bytes_for(std::int64_t format,
                                    std::uint64_t used_bytes) {
  const auto allows_small
    = format >= schema::format_of_level(seventh_feature_level)
      && used_bytes <= erasable_pages_max * small_page_bytes / 2;
  return allows_small ? small_page_bytes : large_page_bytes;
}

} // namespace jindou::storage
