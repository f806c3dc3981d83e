#include "actors/inspection/history/series_history.hpp"

#include <algorithm>
#include <cmath>

namespace jindou::actors::inspection {

namespace {

/// A longer time between two samples is a gap: the process did not run.
constexpr std::int64_t sample_gap_ms = 3 * series_history::sample_ms;
constexpr std::int64_t minute_record_ms = 60'000;
/// A grid for one hour can be slightly longer, because its step is rounded up.
constexpr std::int64_t samples_kept_ms = 65 * minute_record_ms;

/// Combines `x`, which lasted for `x_ms`, with `to`, which lasted for `to_ms`.
/// It uses pointers, because this code is compiled without optimisation.
void absorb(series_values& to, std::int64_t to_ms, const series_values& x,
            std::int64_t x_ms) {
  const auto share
    = static_cast<float>(x_ms) / static_cast<float>(to_ms + x_ms);
  const auto* from = x.data();
  const auto* which = all_series.data();
  for (auto& value : to) {
    if (which->over_time == aggregate::max)
      value = ::fmaxf(value, *from);
    else if (which->over_time == aggregate::min)
      value = ::fminf(value, *from);
    else
      value += (*from - value) * share;
    ++from;
    ++which;
  }
}

} // namespace

time_grid time_grid::of(std::int64_t span_ms, std::int64_t points,
                        std::int64_t now_ms) {
  const auto unit = points * series_history::sample_ms;
  const auto step = (span_ms + unit - 1) / unit * series_history::sample_ms;
  return {step, (span_ms + step - 1) / step, now_ms % step};
}

void series_history::add(std::int64_t now_ms, const series_values& x) {
  if (!samples_.empty() && now_ms <= samples_.back().end_ms)
    return;
  const auto follows
    = !samples_.empty() && now_ms - samples_.back().end_ms <= sample_gap_ms;
  const record fresh{follows ? samples_.back().end_ms : now_ms - sample_ms,
                     now_ms, x};
  samples_.push_back(fresh);
  if (follows && fresh.begin_ms - minutes_.back().begin_ms < minute_record_ms) {
    auto& open = minutes_.back();
    absorb(open.values, open.end_ms - open.begin_ms, x, now_ms - open.end_ms);
    open.end_ms = now_ms;
  } else {
    minutes_.push_back(fresh);
  }
  while (samples_.front().end_ms < now_ms - samples_kept_ms)
    samples_.pop_front();
  while (minutes_.front().end_ms < now_ms - day_ms)
    minutes_.pop_front();
}

std::vector<std::optional<series_values>>
series_history::read(const time_grid& grid, std::int64_t now_ms) const {
  const auto count = static_cast<std::size_t>(grid.count);
  std::vector<std::optional<series_values>> res(count);
  std::vector<std::int64_t> covered_ms(count);
  const auto origin = grid.begin_ms(now_ms);
  const auto& from = now_ms - origin <= samples_kept_ms ? samples_ : minutes_;
  const auto* newest = from.empty() ? nullptr : &from.back();
  for (const auto& x : from) {
    // The newest values hold until the next sample is due. Otherwise a sum over
    // the nodes would dip in the last interval.
    const auto holds = &x == newest && now_ms - x.end_ms <= sample_gap_ms;
    const auto end = (holds || x.end_ms > now_ms ? now_ms + 1 : x.end_ms);
    for (auto at = std::max(x.begin_ms, origin); at < end;) {
      const auto index = (at - origin) / grid.step_ms;
      const auto i = static_cast<std::size_t>(index);
      const auto part = std::min(end, origin + (index + 1) * grid.step_ms) - at;
      if (covered_ms[i] == 0)
        res[i] = x.values;
      else
        absorb(*res[i], covered_ms[i], x.values, part);
      covered_ms[i] += part;
      at += part;
    }
  }
  return res;
}

} // namespace jindou::actors::inspection
