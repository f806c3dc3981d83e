#pragma once

#include <cstddef>

namespace jindou::scheduling {

constexpr std::size_t cache_line_bytes = 64;

/// Starts to load one cache line, ready for writing. Another core has often
/// written it last, and a load for reading would need a second exchange.
inline void prefetch_line(const void* address) {
#ifdef __x86_64__
  // The builtin needs a compiler flag for this. A processor without the
  // instruction ignores it.
  asm volatile("prefetchw (%0)" : : "r"(address));
#else
  __builtin_prefetch(address, 1);
#endif
}

/// Starts to load `bytes` bytes at `begin` into the processor cache, and does
/// not wait. The cache misses of an object that has not been used for a while
/// then overlap, instead of following each other. `begin` may be null.
inline void prefetch(const void* begin, std::size_t bytes = 1) {
  if (begin == nullptr || bytes == 0)
    return;
  const auto* first = static_cast<const char*>(begin);
  for (std::size_t i = 0; i + 1 < bytes; i += cache_line_bytes)
    prefetch_line(first + i);
  prefetch_line(first + bytes - 1);
}

} // namespace jindou::scheduling
