#include "actors/inspection/alerts/watch.hpp"

#include "actors/inspection/alerts/webhook_view.hpp"
#include "actors/log.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::inspection {

watch::watch(metrics_ptr stats, lost_fun lost, cluster_fun cluster)
    : stats_(std::move(stats)),
      lost_(std::move(lost)),
      cluster_(std::move(cluster)) {
  // nop
}

void watch::look(std::int64_t steady_ns, std::int64_t wall_ms,
                 const pool_loads& loads) {
  next_ns_ = steady_ns + trend::interval_ns;
  trend_.add(count_all(*stats_, steady_ns));
  auto now = std::make_shared<watch_report>();
  now->moment = trend_.moment();
  now->minute = trend_.minute();
  now->loads = loads;
  auto broken = broken_rules(now->minute, now->loads,
                             {trend_.usual_rate(pool::user),
                              trend_.usual_rate(pool::channel),
                              trend_.usual_rate(pool::pusher)},
                             lost_ ? lost_() : lost_messages{});
  if (cluster_) {
    auto cluster = cluster_();
    now->members = member_trend_.add(cluster.members, steady_ns / 1'000'000);
    std::ranges::move(broken_rules(cluster), std::back_inserter(broken));
    std::ranges::move(broken_rules(now->members), std::back_inserter(broken));
  }
  find_webhook_faults(broken, now->minute, webhooks());
  auto changes = book_.note(std::move(broken), wall_ms);
  for (auto& x : changes.begun)
    log().warn("[alert-begins] {} {}: {}", x.rule, x.what, x.text);
  for (auto& x : changes.ended)
    log().info("[alert-ended] {} {}", x.rule, x.what);
  now->alerts = book_.active();
  last_ = std::move(now);
}

} // namespace jindou::actors::inspection
