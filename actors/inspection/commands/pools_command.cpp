// The `pools` command. It shows the user, channel and pusher pools, or the
// event types and handlers of one pool.

#include "actors/inspection/alerts/watch.hpp"
#include "actors/inspection/census/queue_loads.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "actors/inspection/figures.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace jindou::actors::inspection {

namespace {

using cells = std::vector<std::string>;

void add_times(std::vector<column>& to) {
  for (auto* name : {"p50", "p99", "p999"})
    to.push_back({name, kind::duration});
  to.push_back({"errors", kind::number});
  to.push_back({"timeouts", kind::number});
}

void add_times(cells& to, const timed_count& minute) {
  for (auto q : {0.5, 0.99, 0.999})
    to.push_back(duration_of(minute.quantile(q)));
  to.push_back(std::to_string(minute.errors));
  to.push_back(std::to_string(minute.late));
}

std::string rate_in(const tally& in, std::uint64_t events) {
  return with_one_decimal(in.per_second(events));
}

/// With more actors than this, `pools` shows the queues of the last sample. A
/// scan of 100,000 actors took 19 ms, which is too much for a polling console.
constexpr std::uint64_t scanned_actors_max = 20'000;

table all_pools(const node_parts& of) {
  table res;
  res.columns = {{"pool"},
                 {"actors", kind::number},
                 {"queue", kind::number},
                 {"longest", kind::number},
                 {"peak", kind::number},
                 {"limit", kind::number},
                 {"full", kind::number},
                 {"rate", kind::number}};
  add_times(res.columns);
  auto last = of.watching->last();
  auto loads = last->loads;
  if (loads[0].actors + loads[1].actors <= scanned_actors_max)
    loads = loads_of(*of.users, *of.channels, *of.pushers);
  const auto& minute = last->minute;
  for (std::size_t i = 0; i < every_pool.size(); ++i) {
    auto& load = loads[i];
    auto all = minute.of(every_pool[i]);
    cells x{std::string{to_string(every_pool[i])},
            std::to_string(load.actors),
            std::to_string(load.queue),
            std::to_string(load.longest),
            std::to_string(load.peak),
            std::to_string(load.limit),
            std::to_string(of.stats->value(full_queue_of(every_pool[i]))),
            rate_in(minute, all.events)};
    add_times(x, all);
    res.rows.push_back(std::move(x));
  }
  res.notes
    = {"Rates, latencies, errors and timeouts cover the last minute. FULL "
       "counts the batches that found a full queue since the node started.",
       "Run `pools user` to see each event type and handler of that pool."};
  return res;
}

/// Returns a row for each event type of one pool, followed by the rows of its
/// handlers.
table one_pool(const node_parts& of, pool which) {
  table res;
  res.columns = {{"event"}, {"handler"}, {"rate", kind::number}};
  add_times(res.columns);
  auto minute = of.watching->last()->minute;
  auto add = [&](const timed_count& x) {
    cells r{std::string{to_string(x.event)}, x.handler,
            rate_in(minute, x.events)};
    add_times(r, x);
    res.rows.push_back(std::move(r));
  };
  // Event types that did not occur in the last minute go to the end.
  std::stable_partition(minute.events.begin(), minute.events.end(),
                        [](auto& x) { return x.events > 0; });
  for (auto& event : minute.events) {
    if (pool_of(event.event) != which)
      continue;
    add(event);
    for (auto& handler : minute.handlers)
      if (handler.event == event.event)
        add(handler);
  }
  res.notes = {
    "The values cover the last minute. An event's latency is the time from "
    "entering the queue to the response. A handler's latency is its run time."};
  return res;
}

std::optional<pool> pool_named(std::string_view name) {
  for (auto x : every_pool)
    if (to_string(x) == name)
      return x;
  return std::nullopt;
}

} // namespace

void add_pools_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "pools";
  x.usage = "[user|channel|pusher]";
  x.sentence = "Show queues, rates and latencies of all actor pools, or the "
               "details of one pool";
  x.example = "pools channel --limit 50";
  x.arguments_max = 1;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    if (r.arguments.empty())
      return answer->answer(all_pools(of));
    auto which = pool_named(r.arguments[0]);
    if (!which)
      return answer->answer(ended(
        outcome::usage, "'" + r.arguments[0].substr(0, 40)
                          + "' is not a pool. Use user, channel or pusher."));
    answer->answer(one_pool(of, *which));
  };
  x.complete = [](std::string_view begin, std::size_t) {
    std::vector<std::string> res;
    for (auto which : every_pool)
      if (to_string(which).starts_with(begin))
        res.emplace_back(to_string(which));
    return res;
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
