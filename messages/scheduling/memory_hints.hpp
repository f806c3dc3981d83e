#pragma once

#include "messages/scheduling/prefetch.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace jindou::scheduling {

/// The memory that the next run of an actor will use. The sender of a message
/// knows these addresses. The actor would find them one after the other, with a
/// cache miss for each. Nothing is read through a hint, so it may be outdated.
class memory_hints {
public:
  static constexpr std::size_t regions_max = 9;

  /// Ignores null, all regions after the first `regions_max`, and all lines of
  /// a region after the first 64.
  void add(const void* begin, std::size_t bytes) {
    add_address(reinterpret_cast<std::uintptr_t>(begin), bytes);
  }

  /// The same for an object of `std::make_shared`, with its reference counts.
  void add_shared(const void* begin, std::size_t bytes) {
    constexpr std::size_t counts_bytes = 8;
    if (begin != nullptr)
      add_address(reinterpret_cast<std::uintptr_t>(begin) - counts_bytes,
                  counts_bytes + bytes);
  }

  /// Calls `f(address)` for each cache line of each region.
  template <class F>
  void for_each_line(F f) const {
    for (std::size_t i = 0; i < size_; ++i) {
      const auto region = std::uint64_t{high_[i]} << 32 | low_[i];
      const auto first = region / cache_line_bytes;
      for (auto line = first; line <= first + (region % cache_line_bytes);
           ++line)
        f(static_cast<std::uintptr_t>(line * cache_line_bytes));
    }
  }

  /// Starts to load all regions into the processor cache, and does not wait.
  void prefetch() const {
    for_each_line([](std::uintptr_t address) {
      // NOLINTNEXTLINE(performance-no-int-to-ptr): it is never read
      prefetch_line(reinterpret_cast<const void*>(address));
    });
  }

private:
  void add_address(std::uintptr_t begin, std::size_t bytes) {
    if (begin == 0 || bytes == 0 || size_ == regions_max)
      return;
    const auto last = (begin % cache_line_bytes + bytes - 1) / cache_line_bytes;
    const std::uint64_t region = begin - (begin % cache_line_bytes)
                                 + std::min(last, cache_line_bytes - 1);
    low_[size_] = static_cast<std::uint32_t>(region);
    high_[size_++] = static_cast<std::uint16_t>(region >> 32);
  }

  /// A region takes 48 bits, because each waiting job has a copy. They are the
  /// address of its first line, plus the number of further lines.
  std::array<std::uint32_t, regions_max> low_{};
  std::array<std::uint16_t, regions_max> high_{};
  std::uint8_t size_ = 0;
};

/// While it exists, an actor that this thread makes ready gets these hints.
/// CAF's calls between a sender and the scheduler have no argument for them.
class hinted_send {
public:
  explicit hinted_send(const memory_hints& x) {
    of_thread = &x;
  }

  hinted_send(const hinted_send&) = delete;

  ~hinted_send() {
    of_thread = nullptr;
  }

  static memory_hints current() {
    return of_thread == nullptr ? memory_hints{} : *of_thread;
  }

private:
  static inline thread_local const memory_hints* of_thread = nullptr;
};

} // namespace jindou::scheduling
