#include "apps/node/replicas/hang_detector.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::app {

std::string hang_detector::report::not_ready() const {
  std::string res;
  for (const auto& x : parts)
    if (x.hanging.count() > 0)
      res += (res.empty() ? "hanging " : ",") + x.name;
  return res;
}

bool hang_detector::report::needs_restart() const {
  return std::ranges::any_of(
    parts, [](const part& x) { return x.hanging >= restart_time; });
}

hang_detector::hang_detector(const std::vector<std::string>& names) {
  parts_.reserve(names.size());
  for (const auto& x : names)
    parts_.push_back({x});
}

hang_detector::report hang_detector::look(std::span<const sample> samples,
                                          clock::time_point now) {
  using std::chrono::seconds;
  constexpr seconds threshold{
    actors::inspection::alert_rows::part_hanging.threshold};
  // A longer gap means that the whole process was stopped, as by `docker pause`
  // or for a snapshot of its machine.
  const auto passed = std::min<clock::duration>(
    now - std::exchange(looked_at_, now), 2 * interval);
  report res;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    auto& x = parts_[i];
    const auto last = std::exchange(x.last, samples[i]);
    if (last.is_due && x.last.is_due && last.steps == x.last.steps)
      x.without_progress += passed;
    else
      x.without_progress = {};
    const auto time = std::chrono::floor<seconds>(x.without_progress);
    res.parts.push_back({x.name, time >= threshold ? time : seconds{}});
  }
  return res;
}

} // namespace jindou::app
