#pragma once

#include <atomic>
#include <cstdint>

namespace jindou {

/// A mutex of 4 bytes, which shares a cache line with what it guards. A
/// `std::mutex` takes 40. A thread that waits for it sleeps.
class small_mutex {
public:
  void lock() {
    auto expected = free;
    if (state_.compare_exchange_strong(expected, locked,
                                       std::memory_order_acquire))
      return;
    while (state_.exchange(awaited, std::memory_order_acquire) != free)
      state_.wait(awaited, std::memory_order_relaxed);
  }

  /// Shape: the caller keeps the mutex alive until this returns.
  void unlock() {
    if (state_.exchange(free) == awaited)
      state_.notify_one();
  }

private:
  static constexpr std::int32_t free = 0;
  static constexpr std::int32_t locked = 1;
  /// Locked, and another thread may be waiting.
  static constexpr std::int32_t awaited = 2;

  std::atomic<std::int32_t> state_{free};
};

} // namespace jindou
