#include "actors/inspection/alerts/alert_rules.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/alerts/cluster/clock_offsets.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace jindou::actors::inspection {

namespace {

constexpr std::int64_t alert_delay_ms = 60'000;

std::int64_t delay_of(const alert& x) {
  // Each member fetches the key set only every 10 minutes.
  if (x.rule == alert_rows::jwt_keys_differ.name && x.what == "jwt.jwks-url")
    return 11 * alert_delay_ms;
  return alert_row_of(x.rule).timing == alert_timing::at_once ? 0
                                                              : alert_delay_ms;
}

/// An active alert about a momentary state ends after a pause of this length.
constexpr std::int64_t pause_ms_max = 15'000;

bool can_flap(const alert& x) {
  return alert_row_of(x.rule).timing == alert_timing::mostly_for_a_minute;
}

std::string event_name(event_type x) {
  return fmt::format("{} {}", to_string(pool_of(x)), to_string(x));
}

void find_slow(std::vector<alert>& to, const tally& minute) {
  constexpr auto ms_max = alert_rows::events_slow.threshold;
  for (auto& x : minute.events)
    if (auto p99 = x.quantile(0.99); p99 > ms_max / 1e3)
      to.push_back(
        {alert_rows::events_slow.name, event_name(x.event),
         fmt::format("the P99 latency is {:.0f} ms (threshold: {} ms)",
                     p99 * 1e3, ms_max)});
}

void find_faults(std::vector<alert>& to, const tally& minute) {
  constexpr auto percent_max = alert_rows::handler_errors.threshold;
  for (auto& x : minute.handlers)
    if (x.errors * 100 > x.events * percent_max)
      to.push_back(
        {alert_rows::handler_errors.name, event_name(x.event) + ' ' + x.handler,
         fmt::format(
           "the handler fails on {:.1f} % of its events (threshold: {} %)",
           100.0 * static_cast<double>(x.errors)
             / static_cast<double>(x.events),
           percent_max)});
}

void find_queues(std::vector<alert>& to, const tally& minute,
                 const pool_loads& loads) {
  constexpr auto batches_max = alert_rows::queue_full.threshold;
  constexpr auto percent_max = alert_rows::queue_filling.threshold;
  for (std::size_t i = 0; i < every_pool.size(); ++i) {
    auto& load = loads[i];
    std::string what{to_string(every_pool[i])};
    if (auto n = minute.of(full_queue_of(every_pool[i])); n > batches_max)
      to.push_back(
        {alert_rows::queue_full.name, what,
         fmt::format(
           "{} batches found a full queue in the last minute (threshold: {})",
           n, batches_max)});
    if (load.longest * 100 > load.limit * percent_max)
      to.push_back(
        {alert_rows::queue_filling.name, what,
         fmt::format("a queue holds {} of at most {} events (threshold: {} %)",
                     load.longest, load.limit, percent_max)});
  }
}

void find_dropped_rates(std::vector<alert>& to, const tally& minute,
                        const std::array<double, 3>& usual_rates) {
  constexpr auto percent_min = alert_rows::rate_dropped.threshold;
  for (std::size_t i = 0; i < every_pool.size(); ++i) {
    auto rate = minute.per_second(minute.of(every_pool[i]).events);
    if (usual_rates[i] > 10 && rate * 100 < usual_rates[i] * percent_min)
      to.push_back(
        {alert_rows::rate_dropped.name, std::string{to_string(every_pool[i])},
         fmt::format("the rate is {:.0f} events/s, less than {} % of the "
                     "average of {:.0f} in the previous 10 minutes",
                     rate, percent_min, usual_rates[i])});
  }
}

void find_clock_offsets(std::vector<alert>& to,
                        const std::vector<raft_snapshot::member>& members) {
  for (const auto& x : members) {
    const auto [ms, from] = clock_offset_among(members, x);
    if (std::abs(ms) <= clock_offset_ms_max)
      continue;
    to.push_back(
      {alert_rows::clock_offset.name, fmt::format("node {}", x.listed.node()),
       fmt::format("its clock is {:.1f} s {} {} (threshold: {} s){}",
                   static_cast<double>(std::abs(ms)) / 1e3,
                   ms > 0 ? "ahead of" : "behind",
                   from == 0 ? "the cluster time"
                             : fmt::format("that of node {}", from),
                   alert_rows::clock_offset.threshold,
                   from == 0 ? "" : ". Either clock can be the wrong one")});
  }
}

} // namespace

std::vector<alert> broken_rules(const tally& minute, const pool_loads& loads,
                                const std::array<double, 3>& usual_rates,
                                const lost_messages& lost) {
  std::vector<alert> res;
  if (lost.count > 0)
    res.push_back(
      {alert_rows::messages_damaged.name, "store",
       fmt::format("corrupt messages in the store: {}, the first is {}",
                   lost.count, lost.first)});
  if (!lost.backup_fault.empty())
    res.push_back(
      {alert_rows::backup_missing.name, "backup", lost.backup_fault});
  if (lost.hanging_s > 0)
    res.push_back({alert_rows::disk_hanging.name, "store",
                   fmt::format("a write to the store has not finished for {} "
                               "s, so the node cannot store messages",
                               lost.hanging_s)});
  if (lost.held_groups > 0)
    res.push_back({alert_rows::retention_held.name, "store",
                   fmt::format("the removal of old messages waits for a "
                               "cluster member, a webhook or a correct clock "
                               "in {} Raft groups",
                               lost.held_groups)});
  find_slow(res, minute);
  find_queues(res, minute, loads);
  find_faults(res, minute);
  find_dropped_rates(res, minute, usual_rates);
  return res;
}

std::vector<alert> waiting_reports(std::size_t open, std::uint64_t waited_s) {
  constexpr auto hours_max = alert_rows::reports_waiting.threshold;
  const auto hours = waited_s / 3'600;
  if (hours < hours_max)
    return {};
  return {{alert_rows::reports_waiting.name, "reports",
           fmt::format("open reports: {}. The oldest has waited {} hours "
                       "(threshold: {} hours)",
                       open, hours, hours_max)}};
}

std::vector<alert> broken_rules(const cluster_figures& x) {
  std::vector<alert> res;
  if (!x.missing.empty())
    res.push_back({alert_rows::member_missing.name, "cluster", x.missing});
  if (x.leaderless > 0)
    res.push_back(
      {alert_rows::groups_leaderless.name, "cluster",
       fmt::format("Raft groups without a leader: {}", x.leaderless)});
  if (std::cmp_greater(x.own.unapplied, alert_rows::node_lagging.threshold))
    res.push_back(
      {alert_rows::node_lagging.name, "cluster",
       fmt::format(
         "this node has not applied {} committed entries (threshold: {})",
         x.own.unapplied, alert_rows::node_lagging.threshold)});
  if (x.total.digests_differing > 0)
    res.push_back({alert_rows::replicas_differ.name, "cluster",
                   "the replicas of a Raft group have different states. Search "
                   "the log for digest-differs"});
  if (x.clock_ahead)
    res.push_back({alert_rows::clock_ahead.name, "cluster",
                   "the clock of this node is more than an hour ahead of the "
                   "other members"});
  find_clock_offsets(res, x.members);
  if (x.upgrade.due)
    res.push_back(
      {alert_rows::upgrade_not_finalized.name, "cluster",
       "all members that are alive are upgraded. " + x.upgrade.next});
  return res;
}

std::vector<alert> broken_rules(const std::vector<member_health>& members) {
  std::vector<alert> res;
  for (const auto& x : members) {
    auto name = fmt::format("node {}", x.node);
    if (std::cmp_greater_equal(x.recent_outages,
                               alert_rows::member_unstable.threshold))
      res.push_back(
        {alert_rows::member_unstable.name, name,
         fmt::format("it stopped responding to this node {} times in the last "
                     "5 minutes (threshold: {})",
                     x.recent_outages, alert_rows::member_unstable.threshold)});
    if (!x.stuck.empty())
      res.push_back({alert_rows::member_job_stuck.name, name,
                     "its member change or rebuild is stuck: " + x.stuck});
  }
  return res;
}

alert_book::changes alert_book::note(std::vector<alert> broken,
                                     std::int64_t now_ms) {
  changes res;
  auto passed_ms = std::max<std::int64_t>(now_ms - noted_ms_, 0);
  noted_ms_ = now_ms;
  std::vector<entry> now;
  for (auto& x : broken) {
    auto known = std::ranges::find_if(all_, [&x](auto& e) {
      return e.what.rule == x.rule && e.what.what == x.what;
    });
    x.since_ms = now_ms;
    auto& e = now.emplace_back(entry{std::move(x)});
    if (known != all_.end()) {
      e.what.since_ms = known->what.since_ms;
      e.active = known->active;
      e.violated_ms = known->violated_ms + passed_ms;
      all_.erase(known);
    }
    if (!e.active && e.violated_ms >= delay_of(e.what)) {
      e.active = true;
      res.begun.push_back(e.what);
    }
    if (e.active)
      e.violated_ms = pause_ms_max;
  }
  for (auto& e : all_) {
    e.violated_ms -= passed_ms;
    if (can_flap(e.what) && e.violated_ms > 0)
      now.push_back(std::move(e));
    else if (e.active)
      res.ended.push_back(std::move(e.what));
  }
  all_ = std::move(now);
  return res;
}

std::vector<alert> alert_book::active() const {
  std::vector<alert> res;
  for (auto& x : all_)
    if (x.active)
      res.push_back(x.what);
  std::stable_sort(res.begin(), res.end(),
                   [](auto& l, auto& r) { return l.since_ms < r.since_ms; });
  return res;
}

} // namespace jindou::actors::inspection
