#pragma once

#include "messages/limits.hpp"
#include "messages/metrics/durations.hpp"
#include "messages/pools/event.hpp"

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

/// Counters of the hot paths: one relaxed add on a cache line of the calling
/// core, summed when somebody scrapes. No look-up by label per event.
namespace jindou {

/// Every plain counter: `messages/metrics/counter.hpp`.
enum class counter : std::uint8_t;

/// Every number has a part for each core, so that the cores do not wait for
/// each other's lines. A part of all numbers takes about 60 KB, so further
/// cores share them.
constexpr std::size_t metric_shards_max = 32;

/// Times and outcomes of one handler of a chain, or of whole events. Written by
/// many threads.
class handler_metric {
public:
  /// An empty `handler` stands for whole events, from their place in a queue to
  /// their answer. What takes longer than `limit` is late.
  handler_metric(event_type event, std::string handler,
                 std::chrono::nanoseconds limit);

  /// Adds one run of a handler over `events` events, or as many whole events
  /// that took as long.
  void add(std::uint64_t ns, std::uint64_t events, std::uint64_t errors);

  /// A run that takes this long is never left to the sample. The coarse clock
  /// of Linux lags by at most two ticks of up to 10 ms, so it finds such a run.
  static constexpr std::chrono::milliseconds long_run{20};

  /// Each core times this many runs in each `sample_window`, and then one in
  /// `sample_weight` on average.
  static constexpr std::uint32_t timed_runs_min = 32;
  static constexpr std::chrono::milliseconds sample_window{10};
  static constexpr std::uint32_t sample_weight = 16;

  /// Returns how many runs the run that starts now stands for. With 0, the
  /// caller must time it only if it can be a `long_run`.
  std::uint32_t weight_of_run(std::int64_t now_ns);

  /// Adds one run of a handler that has such a weight. Its events and errors
  /// count once. `ns` is 0 if the run was not timed.
  void add_sampled(std::uint64_t ns, std::uint64_t events, std::uint64_t errors,
                   std::uint32_t weight);

  event_type event() const {
    return event_;
  }

  const std::string& handler() const {
    return handler_;
  }

  std::uint64_t events() const;
  /// Those that failed by a fault, not by a rule.
  std::uint64_t errors() const;
  std::uint64_t late() const;
  std::uint64_t sum_ns() const;

  /// Runs, or whole events, by how many units they took.
  durations::counts runs() const;

  /// Seconds of one unit: a microsecond, or for whole events 100 ms / 2^17, so
  /// that 100 ms is the end of a bucket.
  double unit() const {
    return handler_.empty() ? 0.1 / (1 << 17) : 1e-6;
  }

private:
  /// What one core has counted.
  struct alignas(64) shard {
    std::atomic<std::uint64_t> events{0};
    std::atomic<std::uint64_t> errors{0};
    std::atomic<std::uint64_t> late{0};
    std::atomic<std::uint64_t> sum_ns{0};
    /// The number of the current `sample_window`, and the runs in it.
    std::atomic<std::uint32_t> window{0};
    std::atomic<std::uint32_t> window_runs{0};
    std::array<std::atomic<std::uint64_t>, durations::counts{}.size()> runs{};
  };

  void record(std::uint64_t ns, std::uint64_t events, std::uint64_t errors,
              std::uint64_t times);

  std::uint64_t sum_of(std::atomic<std::uint64_t> shard::* which) const;

  event_type event_;
  std::string handler_;
  std::int64_t limit_ns_;
  std::vector<shard> shards_;
};

/// All metrics of one node.
class metrics {
public:
  metrics();
  metrics(const metrics&) = delete;
  ~metrics();

  void add(counter c, std::uint64_t n = 1) {
    mine()[static_cast<std::size_t>(c)].fetch_add(n, std::memory_order_relaxed);
  }

  std::uint64_t value(counter c) const;

  /// Makes the metric of one handler; lives as long as this object.
  handler_metric& handler(event_type event, std::string_view name,
                          std::chrono::nanoseconds limit
                          = limits::handler_time_max);

  /// The same for whole events of one kind.
  handler_metric& event(event_type event);

  /// Returns all handlers, or all whole events, for a scrape.
  std::vector<const handler_metric*> handlers() const;
  std::vector<const handler_metric*> events() const;

  /// Sets a named gauge that is computed when somebody scrapes.
  void gauge(std::string name, std::string help, std::string labels,
             std::function<double()> read);

  struct gauge_value {
    std::string name, help, labels;
    double value = 0;
  };
  std::vector<gauge_value> gauges() const;

private:
  /// All counters of one core.
  struct shard;

  struct named_gauge {
    std::string name, help, labels;
    std::function<double()> read;
  };

  std::atomic<std::uint64_t>* mine();
  std::vector<const handler_metric*> timed(bool whole) const;

  std::vector<shard> shards_;
  mutable std::mutex mx_;
  std::deque<handler_metric> handlers_;
  std::vector<named_gauge> gauges_;
};

using metrics_ptr = std::shared_ptr<metrics>;

} // namespace jindou
