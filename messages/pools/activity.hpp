#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>

namespace jindou {

/// Counters that show how busy an actor is. The actor writes them during its
/// scheduler runs, and any thread can read them.
class activity {
public:
  /// The number of handled events, the time spent in `resume`, and the time of
  /// the last work other than a tick.
  /// Units: times are nanoseconds of the steady clock.
  std::atomic<std::uint64_t> handled{0};
  std::atomic<std::uint64_t> busy_ns{0};
  std::atomic<std::int64_t> last_active_ns{0};
  /// The start time of the current scheduler run, or 0 if the actor is not
  /// running.
  std::atomic<std::int64_t> running_since_ns{0};

  /// The average work of the actor per second.
  struct pace {
    double events = 0;
    /// The fraction of the time in which the actor was running, from 0 to 1.
    double busy = 0;
  };

  /// Records the start of a scheduler run. If the current measuring interval is
  /// at least one second old, this saves its rates and starts a new interval.
  /// So no other thread has to sample the counters to compute rates.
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

  /// Returns the actor's recent rates. They come from the current measuring
  /// interval if it is at least half a second old, and otherwise from the
  /// previous interval.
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
    // `busy_ns` does not include the current scheduler run yet.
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
