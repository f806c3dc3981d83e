#pragma once

#include "messages/metrics/counter.hpp"
#include "messages/metrics/metrics.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

/// Metrics count from the start of the node. These types compute their values
/// for a recent period, such as the last minute.
namespace jindou::actors::inspection {

inline constexpr std::array every_pool{pool::user, pool::channel, pool::pusher};

/// A copy of the values of one `handler_metric`: the counts and latencies of
/// one handler or one event type.
struct timed_count {
  event_type event = event_type::connect;
  std::string handler;
  double unit = 0;
  std::uint64_t events = 0;
  std::uint64_t errors = 0;
  std::uint64_t late = 0;
  durations::counts runs{};

  /// Returns the latency quantile `q` in seconds, or 0 if there were no events.
  double quantile(double q) const {
    return durations::quantile(runs, q) * unit;
  }

  void add(const timed_count& x);
  void subtract(const timed_count& x);
};

/// The values of all counters and latency metrics. A tally is either a sample
/// from one point in time, or the difference between two samples.
struct tally {
  /// For a sample, its time on the steady clock. For a difference, the time
  /// between the two samples.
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

  /// Returns the sum over all event types of one pool.
  timed_count of(pool x) const;
};

tally count_all(const metrics& from, std::int64_t now_ns);

/// Returns the increase from `before` to `now`. Both must be samples of the
/// same `metrics` object.
tally operator-(const tally& now, const tally& before);

/// Keeps the metric samples of the last eleven minutes. Pure.
class trend {
public:
  /// The intended time between two samples. The caller of `add` is responsible
  /// for this interval.
  static constexpr std::int64_t interval_ns = 5'000'000'000;

  void add(tally now);

  /// `moment` returns the increase of the metrics between the last two samples.
  /// `minute` returns their increase over the last minute, or over a shorter
  /// time if the node has just started.
  tally moment() const;
  tally minute() const;

  /// Returns the average events per second of a pool in the ten minutes before
  /// the last minute. Returns 0 until there are samples for eleven minutes.
  double usual_rate(pool x) const;

private:
  static constexpr std::size_t per_minute = 12;

  /// The number of events of each pool since the node started, at the time
  /// `ns`.
  struct sums {
    std::int64_t ns = 0;
    std::array<std::uint64_t, 3> events{};
  };

  std::deque<tally> minute_;
  std::deque<sums> long_;
};

} // namespace jindou::actors::inspection
