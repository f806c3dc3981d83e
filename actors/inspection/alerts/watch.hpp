#pragma once

#include "actors/basics/recording/webhook_state.hpp"
#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/alerts/busy_shares.hpp"
#include "actors/inspection/alerts/trend.hpp"
#include "actors/inspection/history/series_history.hpp"
#include "messages/metrics/metrics.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace jindou::actors::inspection {

/// The metrics, queue lengths and alerts of the node at the last sample.
struct watch_report {
  /// `moment` is the increase of the metrics between the last two samples.
  /// `minute` is their increase over the last minute.
  tally moment;
  tally minute;
  pool_loads loads{};
  std::vector<member_health> members;
  std::vector<alert> alerts;
  std::vector<busy_share> busy = {};
};

/// The current values of the series that the metrics do not count.
struct resource_use {
  std::uint64_t connections = 0, users = 0;
  /// Units: bytes.
  std::uint64_t memory = 0, store_size = 0, disk_free = 0;
  /// The processor time of the process since its start.
  std::int64_t processor_ns = 0;
};

/// Returns one sample of all series. `processor_ns` is the processor time that
/// the process has used during `x.moment`.
series_values sample_of(const watch_report& x, const resource_use& now,
                        std::int64_t processor_ns);

/// Samples the metrics every few seconds and evaluates the alert rules. It logs
/// each alert that starts or ends, and keeps the latest report and the history
/// of the series. Only one thread may call `look`. Any thread may read the
/// report.
class watch {
public:
  using lost_fun = std::function<lost_messages()>;
  using cluster_fun = std::function<cluster_figures()>;

  /// For each sample, the watch calls `lost` to get the problems of the store,
  /// such as corrupt messages, and `cluster` to get the cluster metrics. Either
  /// function may be null.
  explicit watch(metrics_ptr stats, lost_fun lost = nullptr,
                 cluster_fun cluster = nullptr);

  /// Sets the function that returns the status of the webhooks. Call this
  /// before the first call of `look`.
  void look_at(std::function<std::vector<webhook_state>()> hooks) {
    hooks_ = std::move(hooks);
  }

  /// Adds a function that returns further violated rules. Call this before the
  /// first call of `look`.
  void add_rules(std::function<std::vector<alert>()> broken) {
    more_rules_.push_back(std::move(broken));
  }

  /// Sets the parts whose busy shares it reports. Call this before the first
  /// call of `look`.
  void measure_busy(std::vector<serial_part> parts) {
    busy_trend_ = busy_trend{std::move(parts)};
  }

  /// Starts the history of the series. Any thread may call it.
  void measure_with(std::function<resource_use()> resources);

  /// See `series_history::read`. Any thread may call it.
  std::vector<std::optional<series_values>>
  history(const time_grid& grid, std::int64_t steady_ms) const;

  /// Returns the current status of each webhook.
  std::vector<webhook_state> webhooks() const {
    return hooks_ ? hooks_() : std::vector<webhook_state>{};
  }

  bool is_due(std::int64_t steady_ns) const {
    return steady_ns >= next_ns_;
  }

  void look(std::int64_t steady_ns, std::int64_t wall_ms,
            const pool_loads& loads);

  /// Returns the latest report. The result is never null.
  std::shared_ptr<const watch_report> last() const {
    return last_.load();
  }

private:
  void record(const watch_report& x, std::int64_t steady_ms);

  metrics_ptr stats_;
  lost_fun lost_;
  cluster_fun cluster_;
  std::function<std::vector<webhook_state>()> hooks_;
  std::vector<std::function<std::vector<alert>()>> more_rules_;
  trend trend_;
  member_trend member_trend_;
  busy_trend busy_trend_;
  alert_book book_;
  std::int64_t next_ns_ = 0;
  std::atomic<std::shared_ptr<const watch_report>> last_{
    std::make_shared<const watch_report>()};
  /// Protects the members below.
  mutable std::mutex mutex_;
  std::function<resource_use()> resources_;
  std::optional<std::int64_t> processor_ns_;
  series_history history_;
};

} // namespace jindou::actors::inspection
