#include "actors/inspection/alerts/busy_shares.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

busy_trend::busy_trend(std::vector<serial_part> parts)
    : parts_(std::move(parts)) {
  // nop
}

std::vector<busy_share>
busy_trend::add(scheduling::busy_time::clock::time_point now) {
  auto& newest = samples_.emplace_back(sample{now});
  for (const auto& x : parts_)
    newest.totals.push_back(x.time->total(now));
  while (samples_.size() > 2 && now - samples_[1].at >= std::chrono::minutes{1})
    samples_.pop_front();
  const auto& previous
    = samples_[std::max<std::size_t>(samples_.size(), 2) - 2];
  std::vector<busy_share> res;
  res.reserve(parts_.size());
  for (std::size_t i = 0; i < parts_.size(); ++i)
    res.push_back({parts_[i].name, share_since(previous, i),
                   share_since(samples_.front(), i), parts_[i].can_overload});
  return res;
}

double busy_trend::share_since(const sample& from, std::size_t part) const {
  const auto& to = samples_.back();
  const std::chrono::duration<double> passed = to.at - from.at;
  return to.at > from.at
           ? std::min(1.0, (to.totals[part] - from.totals[part]) / passed)
           : 0;
}

std::vector<alert> busy_alerts(const std::vector<busy_share>& all) {
  constexpr auto percent_max = alert_rows::thread_busy.threshold;
  std::vector<alert> res;
  for (const auto& x : all)
    if (x.can_overload && x.minute > percent_max / 100.0)
      res.push_back({alert_rows::thread_busy.name, x.name,
                     fmt::format("it was busy for {:.0f} % of the last minute "
                                 "(threshold: {} %)",
                                 100 * x.minute, percent_max)});
  return res;
}

} // namespace jindou::actors::inspection
