#include "messages/metrics/metrics.hpp"

#include "messages/basics/hash.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <sched.h>
#include <unistd.h>

namespace jindou {

namespace {

constexpr std::size_t counters = static_cast<std::size_t>(counter::count);

constexpr std::array<counter_info, counters> infos{{
#define JINDOU_COUNTER(id, name, help) {name, help},
#include "messages/metrics/counters.def"
#undef JINDOU_COUNTER
}};

/// What is longer counts as this: times 512 it is still a number.
constexpr std::uint64_t longest_ns = 1ULL << 54;

/// Returns a power of two.
std::size_t shard_count() {
  const auto cores = std::max(1L, ::sysconf(_SC_NPROCESSORS_CONF));
  return std::min(std::bit_ceil(static_cast<std::size_t>(cores)),
                  metric_shards_max);
}

/// `sched_getcpu` only reads a variable. A thread can move to another core at
/// any time, so the numbers are still atomic.
template <class Shard>
Shard& shard_of_this_core(std::vector<Shard>& all) {
  return all[static_cast<std::size_t>(::sched_getcpu()) & (all.size() - 1)];
}

} // namespace

std::span<const counter_info> counter_infos() {
  return infos;
}

handler_metric::handler_metric(event_type event, std::string handler,
                               std::chrono::nanoseconds limit)
    : event_(event),
      handler_(std::move(handler)),
      limit_ns_(limit.count()),
      shards_(shard_count()) {
  // nop
}

void handler_metric::add(std::uint64_t ns, std::uint64_t events,
                         std::uint64_t errors) {
  record(ns, events, errors, handler_.empty() ? events : 1);
}

/// Two threads can lose an update of the window. That only moves the start of
/// the sample, so it needs no atomic addition.
std::uint32_t handler_metric::weight_of_run(std::int64_t now_ns) {
  using std::chrono::nanoseconds;
  constexpr auto relaxed = std::memory_order_relaxed;
  auto& mine = shard_of_this_core(shards_);
  const auto window
    = static_cast<std::uint32_t>(nanoseconds{now_ns} / sample_window);
  const auto before
    = mine.window.load(relaxed) == window ? mine.window_runs.load(relaxed) : 0;
  mine.window.store(window, relaxed);
  mine.window_runs.store(before + 1, relaxed);
  // For a low limit, the time of a `long_run` is not exact enough.
  if (before < timed_runs_min
      || nanoseconds{limit_ns_} < limits::handler_time_max)
    return 1;
  // Every 16th run could always be the same kind of run.
  hash64 random;
  for (const auto x : {window, before, before >> 8})
    random.add(static_cast<std::uint8_t>(x));
  return random.value() % sample_weight == 0 ? sample_weight : 0;
}

void handler_metric::add_sampled(std::uint64_t ns, std::uint64_t events,
                                 std::uint64_t errors, std::uint32_t weight) {
  constexpr std::uint64_t long_ns = std::chrono::nanoseconds{long_run}.count();
  record(ns, events, errors, ns >= long_ns ? 1 : weight);
}

/// Adds the events and the errors once, and the duration `times` times.
void handler_metric::record(std::uint64_t ns, std::uint64_t events,
                            std::uint64_t errors, std::uint64_t times) {
  auto add = [](auto& to, std::uint64_t n) {
    to.fetch_add(n, std::memory_order_relaxed);
  };
  auto& mine = shard_of_this_core(shards_);
  add(mine.events, events);
  if (errors != 0)
    add(mine.errors, errors);
  if (times == 0)
    return;
  // 390,625 / 512 ns are 100 ms / 2^17.
  ns = std::min(ns, longest_ns);
  auto units = handler_.empty() ? ns * 512 / 390'625 : ns / 1'000;
  add(mine.runs[durations::bucket_of(units)], times);
  add(mine.sum_ns, ns * times);
  if (static_cast<std::int64_t>(ns) > limit_ns_)
    add(mine.late, times);
}

std::uint64_t handler_metric::events() const {
  return sum_of(&shard::events);
}

std::uint64_t handler_metric::errors() const {
  return sum_of(&shard::errors);
}

std::uint64_t handler_metric::late() const {
  return sum_of(&shard::late);
}

std::uint64_t handler_metric::sum_ns() const {
  return sum_of(&shard::sum_ns);
}

durations::counts handler_metric::runs() const {
  durations::counts res{};
  for (auto& x : shards_)
    for (std::size_t i = 0; i < res.size(); ++i)
      res[i] += x.runs[i].load(std::memory_order_relaxed);
  return res;
}

std::uint64_t
handler_metric::sum_of(std::atomic<std::uint64_t> shard::* which) const {
  std::uint64_t sum = 0;
  for (auto& x : shards_)
    sum += (x.*which).load(std::memory_order_relaxed);
  return sum;
}

struct alignas(64) metrics::shard {
  std::array<std::atomic<std::uint64_t>, counters> values{};
};

metrics::metrics() : shards_(shard_count()) {
  // nop
}

metrics::~metrics() = default;

std::atomic<std::uint64_t>* metrics::mine() {
  return shard_of_this_core(shards_).values.data();
}

std::uint64_t metrics::value(counter c) const {
  std::uint64_t sum = 0;
  for (auto& s : shards_)
    sum
      += s.values[static_cast<std::size_t>(c)].load(std::memory_order_relaxed);
  return sum;
}

handler_metric& metrics::handler(event_type event, std::string_view name,
                                 std::chrono::nanoseconds limit) {
  std::lock_guard guard{mx_};
  auto same = [&](const handler_metric& x) {
    return x.event() == event && x.handler() == name;
  };
  auto i = std::find_if(handlers_.begin(), handlers_.end(), same);
  if (i != handlers_.end())
    return *i;
  return handlers_.emplace_back(event, std::string{name}, limit);
}

handler_metric& metrics::event(event_type event) {
  return handler(event, {}, limits::request_deadline);
}

std::vector<const handler_metric*> metrics::handlers() const {
  return timed(false);
}

std::vector<const handler_metric*> metrics::events() const {
  return timed(true);
}

std::vector<const handler_metric*> metrics::timed(bool whole) const {
  std::lock_guard guard{mx_};
  std::vector<const handler_metric*> res;
  for (auto& x : handlers_)
    if (x.handler().empty() == whole)
      res.push_back(&x);
  return res;
}

void metrics::gauge(std::string name, std::string help, std::string labels,
                    std::function<double()> read) {
  std::lock_guard guard{mx_};
  gauges_.push_back(
    {std::move(name), std::move(help), std::move(labels), std::move(read)});
}

std::vector<metrics::gauge_value> metrics::gauges() const {
  std::vector<gauge_value> res;
  // Gauges are read without the lock, because some are slow and some register
  // further gauges, which then belong to the same result.
  for (std::size_t i = 0;; ++i) {
    std::unique_lock guard{mx_};
    if (i == gauges_.size())
      return res;
    auto x = gauges_[i];
    guard.unlock();
    // A gauge returns NaN while its subject does not exist.
    if (auto value = x.read(); !std::isnan(value))
      res.push_back(
        {std::move(x.name), std::move(x.help), std::move(x.labels), value});
  }
}

} // namespace jindou
