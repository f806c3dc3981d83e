#pragma once

#include "messages/metrics/counter.hpp"
#include "messages/metrics/metrics.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

/// What metrics say of a stretch of time instead of the whole life of a node.
namespace jindou::actors::inspection {

inline constexpr std::array every_pool{pool::user, pool::channel, pool::pusher};

/// What one handler did, or one kind of event; see `handler_metric`.
struct timed_count {
  event_type event = event_type::connect;
  std::string handler;
  double unit = 0;
  std::uint64_t events = 0;
  std::uint64_t errors = 0;
  std::uint64_t late = 0;
  durations::counts runs{};

  /// Seconds that a share `q` did not pass; 0: nothing was done.
  double quantile(double q) const {
    return durations::quantile(runs, q) * unit;
  }

  void add(const timed_count& x);
  void subtract(const timed_count& x);
};

/// All that is counted, at one moment or in the time between two.
struct tally {
  /// Steady clock, or a length of time.
  std::int64_t ns = 0;
  std::vector<timed_count> events;
  std::vector<timed_count> handlers;
  std::array<std::uint64_t, static_cast<std::size_t>(counter::count)>
    counters{};

  std::uint64_t of(counter x) const {
    return counters[static_cast<std::size_t>(x)];
  }

  double per_second(std::uint64_t n) const {
    return ns == 0 ? 0 : static_cast<double>(n) * 1e9 / static_cast<double>(ns);
  }

  /// All events of one pool together.
  timed_count of(pool x) const;
};

tally count_all(const metrics& from, std::int64_t now_ns);

/// What came after `before`, which is of the same metrics.
tally operator-(const tally& now, const tally& before);

/// Remembers the last eleven minutes; pure.
class trend {
public:
  /// The time between two samples, as far as the one who takes them keeps it.
  static constexpr std::int64_t interval_ns = 5'000'000'000;

  void add(tally now);

  /// Between the last two samples, and the last minute, or what there is.
  tally moment() const;
  tally minute() const;

  /// Events of a pool per second in the ten minutes before the last one; 0
  /// until those have passed.
  double usual_rate(pool x) const;

private:
  static constexpr std::size_t per_minute = 12;

  /// Events of the pools since the start.
  struct sums {
    std::int64_t ns = 0;
    std::array<std::uint64_t, 3> events{};
  };

  std::deque<tally> minute_;
  std::deque<sums> long_;
};

} // namespace jindou::actors::inspection
