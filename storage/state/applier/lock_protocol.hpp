#pragma once

#include <bit>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::storage {

/// The locks of the replicas, and the wake-up of an applier whose work has
/// given way to a lock (ADR 19). Locks and appliers have numbers below 32.
///
/// `Bits` is an atomic integer. Each operation on it or on a `Mutex` is one
/// step, and `lock_protocol_test` runs these steps in every order.
template <class Mutex, class Bits>
class lock_protocol {
public:
  lock_protocol(std::size_t locks, std::size_t appliers)
      : locks_(locks), released_(appliers) {
    // nop
  }

  bool try_lock(std::size_t lock) {
    return locks_[lock].mutex.try_lock();
  }

  bool try_lock_for(std::size_t lock, std::chrono::milliseconds time) {
    return try_lock(lock) || locks_[lock].mutex.try_lock_for(time);
  }

  /// Returns false if the lock is taken. `applier` then gets a wake-up after
  /// its release.
  bool lock_or_ask(std::size_t lock, std::size_t applier) {
    if (try_lock(lock))
      return true;
    locks_[lock].waiting.fetch_or(1U << applier);
    // The holder may have released the lock before it could see this bit.
    return try_lock(lock);
  }

  /// Calls `wake` with each applier that needs a wake-up. One wake-up covers
  /// all releases until the applier handles it.
  template <class Wake>
  void unlock(std::size_t lock, Wake wake) {
    locks_[lock].mutex.unlock();
    if (released_.size() == 1)
      return;
    for (auto rest = locks_[lock].waiting.exchange(0); rest != 0;
         rest &= rest - 1) {
      const auto applier = static_cast<std::size_t>(std::countr_zero(rest));
      if (released_[applier].fetch_or(1U << lock) == 0)
        wake(applier);
    }
  }

  /// Handles a wake-up. `retry` gets one bit for each released lock, and must
  /// try all work again that waits for one of them. The bits are taken first,
  /// so a release during `retry` causes another wake-up.
  template <class Retry>
  void on_wake_up(std::size_t applier, Retry retry) {
    retry(released_[applier].exchange(0));
  }

private:
  /// Each has its own cache line, because different threads use them.
  struct alignas(64) lock_state {
    Mutex mutex;
    /// One bit for each applier that has asked for a wake-up.
    Bits waiting{};
  };

  std::vector<lock_state> locks_;
  /// For each applier, the locks that its next wake-up is about.
  std::vector<Bits> released_;
};

} // namespace jindou::storage
