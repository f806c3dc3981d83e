#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/alerts/trend.hpp"
#include "actors/recording/webhook_state.hpp"
#include "messages/metrics/metrics.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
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
};

/// Samples the metrics every few seconds and evaluates the alert rules. It logs
/// each alert that starts or ends, and keeps the latest report. Only one thread
/// may call `look`. Any thread may read the report.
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
  metrics_ptr stats_;
  lost_fun lost_;
  cluster_fun cluster_;
  std::function<std::vector<webhook_state>()> hooks_;
  trend trend_;
  member_trend member_trend_;
  alert_book book_;
  std::int64_t next_ns_ = 0;
  std::atomic<std::shared_ptr<const watch_report>> last_{
    std::make_shared<const watch_report>()};
};

} // namespace jindou::actors::inspection
