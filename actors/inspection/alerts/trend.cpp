#include "actors/inspection/alerts/trend.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

std::vector<timed_count>
read_all(const std::vector<const handler_metric*>& from) {
  std::vector<timed_count> res;
  res.reserve(from.size());
  for (auto* x : from)
    res.push_back({x->event(), x->handler(), x->unit(), x->events(),
                   x->errors(), x->late(), x->runs()});
  return res;
}

/// Subtracts `before` from `now`, element by element. Metrics are only appended
/// and never removed, so a metric has the same index in both.
std::vector<timed_count> without(std::vector<timed_count> now,
                                 const std::vector<timed_count>& before) {
  for (std::size_t i = 0; i < before.size(); ++i)
    now[i].subtract(before[i]);
  return now;
}

} // namespace

void timed_count::add(const timed_count& x) {
  events += x.events;
  errors += x.errors;
  late += x.late;
  for (std::size_t i = 0; i < runs.size(); ++i)
    runs[i] += x.runs[i];
}

void timed_count::subtract(const timed_count& x) {
  events -= x.events;
  errors -= x.errors;
  late -= x.late;
  for (std::size_t i = 0; i < runs.size(); ++i)
    runs[i] -= x.runs[i];
}

timed_count tally::of(pool x) const {
  timed_count res;
  for (auto& e : events)
    if (pool_of(e.event) == x) {
      res.unit = e.unit;
      res.add(e);
    }
  return res;
}

tally count_all(const metrics& from, std::int64_t now_ns) {
  tally res{now_ns, read_all(from.events()), read_all(from.handlers()), {}};
  for (std::size_t i = 0; i < res.counters.size(); ++i)
    res.counters[i] = from.value(static_cast<counter>(i));
  return res;
}

tally operator-(const tally& now, const tally& before) {
  tally res{now.ns - before.ns, without(now.events, before.events),
            without(now.handlers, before.handlers), now.counters};
  for (std::size_t i = 0; i < res.counters.size(); ++i)
    res.counters[i] -= before.counters[i];
  return res;
}

void trend::add(tally now) {
  sums all{now.ns, {}};
  for (auto x : every_pool)
    all.events[static_cast<std::size_t>(x)] = now.of(x).events;
  long_.push_back(all);
  if (long_.size() > 11 * per_minute + 1)
    long_.pop_front();
  minute_.push_back(std::move(now));
  if (minute_.size() > per_minute + 1)
    minute_.pop_front();
}

tally trend::moment() const {
  if (minute_.size() < 2)
    return {};
  return minute_.back() - minute_[minute_.size() - 2];
}

tally trend::minute() const {
  if (minute_.size() < 2)
    return {};
  return minute_.back() - minute_.front();
}

double trend::usual_rate(pool x) const {
  if (long_.size() <= 11 * per_minute)
    return 0;
  auto& begin = long_.front();
  auto& end = long_[10 * per_minute];
  auto i = static_cast<std::size_t>(x);
  return static_cast<double>(end.events[i] - begin.events[i]) * 1e9
         / static_cast<double>(end.ns - begin.ns);
}

} // namespace jindou::actors::inspection
