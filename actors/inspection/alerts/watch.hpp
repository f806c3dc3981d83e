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

/// How the node was at the last look.
struct watch_report {
  /// Since the look before, and in the last minute.
  tally moment;
  tally minute;
  pool_loads loads{};
  std::vector<alert> alerts;
};

/// Looks at the metrics every few seconds, logs what begins and ends to be
/// wrong, and tells how it was. One thread calls `look`, any may read.
class watch {
public:
  using lost_fun = std::function<lost_messages()>;
  using cluster_fun = std::function<cluster_figures()>;

  /// Both functions are asked at each look; may be null.
  explicit watch(metrics_ptr stats, lost_fun lost = nullptr,
                 cluster_fun cluster = nullptr);

  /// Looks at the webhooks, too. Before the first look.
  void look_at(std::function<std::vector<webhook_state>()> hooks) {
    hooks_ = std::move(hooks);
  }

  /// How they are now.
  std::vector<webhook_state> webhooks() const {
    return hooks_ ? hooks_() : std::vector<webhook_state>{};
  }

  bool is_due(std::int64_t steady_ns) const {
    return steady_ns >= next_ns_;
  }

  void look(std::int64_t steady_ns, std::int64_t wall_ms,
            const pool_loads& loads);

  /// Never null.
  std::shared_ptr<const watch_report> last() const {
    return last_.load();
  }

private:
  metrics_ptr stats_;
  lost_fun lost_;
  cluster_fun cluster_;
  std::function<std::vector<webhook_state>()> hooks_;
  trend trend_;
  alert_book book_;
  std::int64_t next_ns_ = 0;
  std::atomic<std::shared_ptr<const watch_report>> last_{
    std::make_shared<const watch_report>()};
};

} // namespace jindou::actors::inspection
