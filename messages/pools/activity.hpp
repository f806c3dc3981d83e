#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace jindou {

/// How much an actor does. Written by its turns, read by anybody.
class activity {
public:
  /// Events handled, exceptions caught, time spent in `resume`, last activity
  /// that was more than a tick (steady clock, nanoseconds).
  std::atomic<std::uint64_t> handled{0};
  std::atomic<std::uint64_t> faults{0};
  std::atomic<std::uint64_t> busy_ns{0};
  std::atomic<std::int64_t> last_active_ns{0};
  /// Begin of the turn that runs now; 0 between turns.
  std::atomic<std::int64_t> running_since_ns{0};

  /// What it did in one second.
  struct pace {
    double events = 0;
    /// Share of the time, 0 to 1.
    double busy = 0;
  };

  /// Says that a turn begins. What was done a second ago and more becomes the
  /// past: so nobody has to count along to know the rate.
  void begin_turn(std::int64_t now_ns) {
    running_since_ns.store(now_ns, std::memory_order_relaxed);
    if (now_ns - since_ns_.load(std::memory_order_relaxed) < second_ns)
      return;
    auto past = since_last_look(now_ns);
    past_events_.store(past.events, std::memory_order_relaxed);
    past_busy_.store(past.busy, std::memory_order_relaxed);
    handled_before_.store(handled.load(std::memory_order_relaxed),
                          std::memory_order_relaxed);
    busy_before_.store(busy_ns.load(std::memory_order_relaxed),
                       std::memory_order_relaxed);
    since_ns_.store(now_ns, std::memory_order_relaxed);
  }

  /// Returns the pace of the last second, or of the last two.
  pace recent(std::int64_t now_ns) const {
    if (now_ns - since_ns_.load(std::memory_order_relaxed) >= second_ns / 2)
      return since_last_look(now_ns);
    return {past_events_.load(std::memory_order_relaxed),
            past_busy_.load(std::memory_order_relaxed)};
  }

private:
  static constexpr std::int64_t second_ns = 1'000'000'000;

  pace since_last_look(std::int64_t now_ns) const {
    auto time = now_ns - since_ns_.load(std::memory_order_relaxed);
    auto done = handled.load(std::memory_order_relaxed)
                - handled_before_.load(std::memory_order_relaxed);
    auto busy = busy_ns.load(std::memory_order_relaxed)
                - busy_before_.load(std::memory_order_relaxed);
    // The turn that runs now is not in the sum yet.
    auto runs = running_since_ns.load(std::memory_order_relaxed);
    if (runs != 0 && runs < now_ns)
      busy += static_cast<std::uint64_t>(now_ns - runs);
    auto per = 1.0 / static_cast<double>(std::max<std::int64_t>(time, 1));
    return {static_cast<double>(done) * 1e9 * per,
            std::min(1.0, static_cast<double>(busy) * per)};
  }

  std::atomic<std::int64_t> since_ns_{0};
  std::atomic<std::uint64_t> handled_before_{0};
  std::atomic<std::uint64_t> busy_before_{0};
  std::atomic<double> past_events_{0};
  std::atomic<double> past_busy_{0};
};

} // namespace jindou
