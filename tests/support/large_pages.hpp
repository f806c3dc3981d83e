#pragma once

#include <cstdint>

namespace jindou::test {

/// The page size that earlier releases gave their stores.
constexpr std::uint32_t large_page_bytes = 8'192;

} // namespace jindou::test
