#include "actors/inspection/alerts/watch.hpp"

#include "actors/basics/log.hpp"
#include "actors/inspection/alerts/webhook_view.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace jindou::actors::inspection {

series_values sample_of(const watch_report& x, const resource_use& now,
                        std::int64_t processor_ns) {
  const auto& in = x.moment;
  const auto value = [](auto n) { return static_cast<float>(n); };
  const auto rate = [&](auto which) { return value(in.per_second(which)); };
  const auto sends
    = std::ranges::find(in.events, event_type::on_send, &timed_count::event);
  const auto ack_ns = [&](double q) {
    const auto seconds = sends == in.events.end() ? 0 : sends->quantile(q);
    return seconds > 0 ? value(seconds * 1e9) : NAN;
  };
  // The order is that of `all_series`.
  return {value(now.connections),
          value(now.users),
          rate(in.of(counter::sends)),
          rate(in.of(counter::recvs)),
          rate(in.of(counter::messages_stored)),
          ack_ns(0.5),
          ack_ns(0.99),
          rate(in.of(counter::sends_refused)),
          rate(in.of(counter::http_errors) + in.of(counter::client_api_errors)),
          rate(in.of(counter::pushes_dropped)),
          value(now.memory),
          100 * value(processor_ns) / value(in.ns),
          value(now.store_size),
          value(now.disk_free),
          value(x.loads[0].queue),
          value(x.loads[1].queue),
          value(x.loads[2].queue),
          rate(in.of(pool::user).events),
          rate(in.of(pool::channel).events),
          rate(in.of(pool::pusher).events),
          rate(in.of(counter::logins_refused))};
}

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
  now->busy = busy_trend_.add(scheduling::busy_time::clock::now());
  std::ranges::move(busy_alerts(now->busy), std::back_inserter(broken));
  for (const auto& rules : more_rules_)
    std::ranges::move(rules(), std::back_inserter(broken));
  find_webhook_faults(broken, now->minute, webhooks());
  auto changes = book_.note(std::move(broken), wall_ms);
  for (auto& x : changes.begun)
    log().warn("[alert-begins] {} {}: {}", x.rule, x.what, x.text);
  for (auto& x : changes.ended)
    log().info("[alert-ended] {} {}", x.rule, x.what);
  now->alerts = book_.active();
  record(*now, steady_ns / 1'000'000);
  last_ = std::move(now);
}

void watch::measure_with(std::function<resource_use()> resources) {
  const std::lock_guard guard{mutex_};
  resources_ = std::move(resources);
}

std::vector<std::optional<series_values>>
watch::history(const time_grid& grid, std::int64_t steady_ms) const {
  const std::lock_guard guard{mutex_};
  return history_.read(grid, steady_ms);
}

void watch::record(const watch_report& x, std::int64_t steady_ms) {
  const std::lock_guard guard{mutex_};
  if (!resources_)
    return;
  const auto now = resources_();
  // A rate needs two measurements, so the first one is not recorded.
  if (const auto before = std::exchange(processor_ns_, now.processor_ns))
    history_.add(steady_ms, sample_of(x, now, now.processor_ns - *before));
}

} // namespace jindou::actors::inspection
