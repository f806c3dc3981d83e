#pragma once

#include "actors/inspection/table.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// How several values of a series become one.
enum class aggregate : std::uint8_t { mean, sum, max, min };

/// One metric whose history the node keeps.
struct series {
  std::string_view name;
  kind is = kind::number;
  aggregate over_time = aggregate::mean;
  aggregate over_nodes = aggregate::sum;
};

/// Every node stores all messages, so a sum over the nodes would count `stored`
/// and `store_size` several times. Memory, processor and disk are exhausted per
/// node, so the cluster shows its worst node.
inline constexpr std::array<series, 21> all_series{{
  {"connections", kind::number, aggregate::max},
  {"users", kind::number, aggregate::max},
  {"messages_in"},
  {"messages_out"},
  {"stored", kind::number, aggregate::mean, aggregate::max},
  {"ack_p50", kind::duration, aggregate::max, aggregate::max},
  {"ack_p99", kind::duration, aggregate::max, aggregate::max},
  {"rejected"},
  {"http_errors"},
  {"dropped"},
  {"memory", kind::bytes, aggregate::max, aggregate::max},
  {"cpu", kind::percent, aggregate::mean, aggregate::max},
  {"store_size", kind::bytes, aggregate::max, aggregate::max},
  {"disk_free", kind::bytes, aggregate::min, aggregate::min},
  {"user_queue", kind::number, aggregate::max},
  {"channel_queue", kind::number, aggregate::max},
  {"pusher_queue", kind::number, aggregate::max},
  {"user_rate"},
  {"channel_rate"},
  {"pusher_rate"},
  {"logins_rejected"},
}};

/// One value for each entry of `all_series`. NaN means that nothing was
/// measured. The value of a series with a mean over time is never NaN.
using series_values = std::array<float, all_series.size()>;

/// A sequence of equally long intervals, of which the last one contains the
/// present. It names no absolute time, so it means the same on nodes whose
/// clocks differ.
struct time_grid {
  std::int64_t step_ms = 0;
  std::int64_t count = 0;
  /// The time since the last interval began.
  std::int64_t phase_ms = 0;

  /// Returns a grid of at most `points` intervals that covers `span_ms`. The
  /// intervals begin at multiples of their length on the clock of `now_ms`, so
  /// that the points of a chart do not change when it is drawn again.
  static time_grid of(std::int64_t span_ms, std::int64_t points,
                      std::int64_t now_ms);

  std::int64_t begin_ms(std::int64_t now_ms) const {
    return now_ms - phase_ms - (count - 1) * step_ms;
  }
};

/// Keeps every sample of the last hour, and one record per minute of the last
/// day. Pure.
/// Units: times are milliseconds on a steady clock.
class series_history {
public:
  static constexpr std::int64_t sample_ms = 5'000;
  static constexpr std::int64_t day_ms = 86'400'000;

  /// Adds the values that were measured since the previous sample.
  void add(std::int64_t now_ms, const series_values& x);

  /// Returns the values for each interval of `grid`, or nullopt for an interval
  /// in which the node took no sample.
  std::vector<std::optional<series_values>> read(const time_grid& grid,
                                                 std::int64_t now_ms) const;

  /// Returns the memory that the records take.
  std::size_t bytes() const {
    return (samples_.size() + minutes_.size()) * sizeof(record);
  }

private:
  /// Samples are not taken at exact intervals, so each has its own times.
  struct record {
    std::int64_t begin_ms = 0, end_ms = 0;
    series_values values{};
  };

  std::deque<record> samples_, minutes_;
};

} // namespace jindou::actors::inspection
