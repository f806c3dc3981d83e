#include "actors/inspection/alerts/offsite_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

std::int64_t offsite_seconds_since(std::uint64_t then_ms,
                                   std::uint64_t now_ms) {
  return static_cast<std::int64_t>(now_ms - std::min(then_ms, now_ms)) / 1'000;
}

std::string cause_of_offsite_lag(const offsite_report& x) {
  if (!x.problem.empty())
    return x.problem;
  if (x.state == "waiting")
    return "it waits for a good scheduled backup";
  if (x.state == "uploading" || x.until_ms == 0)
    return "it is still uploading a base, or the files of that base";
  return "the upload is too slow, or the node cannot write its local log";
}

} // namespace

std::int64_t offsite_lag_s(const offsite_report& x, std::uint64_t now_ms) {
  if (x.started_ms == 0)
    return -1;
  const auto until_ms = x.until_ms == 0 ? x.started_ms : x.until_ms;
  return offsite_seconds_since(
    x.files_waiting == 0 ? until_ms : std::min(until_ms, x.files_since_ms),
    now_ms);
}

std::string_view offsite_state(const offsite_report& x, bool has_log_failed,
                               std::uint64_t now_ms) {
  // A copy that works lags by at most 15 seconds.
  constexpr std::int64_t lag_s_max = 30;
  const auto follows = !has_log_failed && offsite_lag_s(x, now_ms) <= lag_s_max;
  return x.state == "ok" && !follows ? "stalled" : x.state;
}

std::int64_t offsite_age_s(const offsite_report& x, std::uint64_t now_ms) {
  return x.oldest_ms == 0 ? -1 : offsite_seconds_since(x.oldest_ms, now_ms);
}

bool was_offsite_damaged(const offsite_report& x, std::uint64_t now_ms) {
  constexpr std::uint64_t hour_ms = 3'600'000;
  return x.damage_ms != 0 && now_ms < x.damage_ms + hour_ms
         && x.damage_ms < now_ms + hour_ms;
}

std::string offsite_note(const offsite_report& x, std::uint64_t now_ms) {
  std::vector<std::string> all;
  if (x.is_on_disk_of_store)
    all.emplace_back("the copy is not off-site, because its folder is on the "
                     "disk of the store");
  if (x.keeps_versions)
    all.emplace_back("erased text stays in the bucket, because the access key "
                     "may not delete old versions");
  if (!x.is_failing && was_offsite_damaged(x, now_ms))
    all.push_back("the node has repaired the copy: " + x.damage);
  return fmt::format("{}", fmt::join(all, ". "));
}

std::vector<alert> offsite_alerts(const offsite_report& x,
                                  std::uint64_t now_ms) {
  constexpr std::int64_t minute_s = 60;
  constexpr std::int64_t day_s = 86'400;
  std::vector<alert> res;
  if (x.is_failing)
    res.push_back({alert_rows::offsite_failing.name, "backup",
                   "the off-site copy fails: " + x.problem});
  if (was_offsite_damaged(x, now_ms))
    res.push_back({alert_rows::offsite_damaged.name, "backup",
                   "the off-site copy was incomplete: " + x.damage});
  if (const auto lag = offsite_lag_s(x, now_ms);
      lag > alert_rows::offsite_behind.threshold * minute_s)
    res.push_back(
      {alert_rows::offsite_behind.name, "backup",
       fmt::format("the off-site copy lacks the last {} minutes: {}",
                   lag / minute_s, cause_of_offsite_lag(x))});
  if (const auto age = offsite_age_s(x, now_ms);
      age > alert_rows::offsite_history_old.threshold * day_s)
    res.push_back(
      {alert_rows::offsite_history_old.name, "backup",
       fmt::format("the off-site history {} keeps text from {} days ago",
                   x.oldest_name, age / day_s)});
  return res;
}

} // namespace jindou::actors::inspection
