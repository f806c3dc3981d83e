#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>

namespace jindou::scheduling {

/// Adds up the time for which a thread or an actor works. It includes the work
/// in progress, so one that hangs looks busy. Thread-safe, without a lock.
class busy_time {
public:
  using clock = std::chrono::steady_clock;

  /// Each `begin` needs an `end`. The next one may begin before that, as when
  /// an actor moves to another thread.
  void begin(clock::time_point now = clock::now()) {
    state_.fetch_add(1 - packed(now.time_since_epoch()),
                     std::memory_order_relaxed);
  }

  void end(clock::time_point now = clock::now()) {
    state_.fetch_add(packed(now.time_since_epoch()) - 1,
                     std::memory_order_relaxed);
  }

  /// Adds time that was measured in another way.
  void add(std::chrono::microseconds x) {
    state_.fetch_add(packed(x), std::memory_order_relaxed);
  }

  /// Returns the sum so far. It never falls, because Prometheus would take that
  /// for a restart.
  std::chrono::microseconds total(clock::time_point now = clock::now()) const {
    const auto state = state_.load(std::memory_order_relaxed);
    const auto running = state % running_max;
    const auto sum
      = static_cast<std::int64_t>(state - running
                                  + (running * packed(now.time_since_epoch())))
        / std::int64_t{running_max};
    auto res = reported_.load();
    while (res < sum && !reported_.compare_exchange_weak(res, sum))
      ; // `res` is now the value of the other reader.
    return std::chrono::microseconds{res < sum ? sum : res};
  }

private:
  static constexpr std::uint64_t running_max = 256;

  static std::uint64_t packed(clock::duration x) {
    return static_cast<std::uint64_t>(x / std::chrono::microseconds{1})
           * running_max;
  }

  /// The low bits count the running pieces of work. The others have the sum of
  /// all ends minus that of all beginnings, in microseconds.
  std::atomic<std::uint64_t> state_{0};
  mutable std::atomic<std::int64_t> reported_{0};
};

using busy_time_ptr = std::shared_ptr<busy_time>;

} // namespace jindou::scheduling
