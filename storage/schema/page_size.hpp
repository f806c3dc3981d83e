#pragma once

#include <cstdint>

namespace jindou::storage {

/// The page size of a new or shrunk store. SQLite writes whole pages, and most
/// commits change a few small rows.
constexpr std::uint32_t small_page_bytes = 2'048;

/// The most that SQLite's file format allows: 8 TiB with small pages.
constexpr std::uint64_t store_pages_max = 4'294'967'294;

} // namespace jindou::storage
