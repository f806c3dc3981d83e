#include "tests/simulation/nodes/plan.hpp"

#include <algorithm>

namespace jindou::sim::nodes {

namespace {

plan theme_of(std::uint64_t seed) {
  using enum trouble;
  const std::vector<plan> all{
    {"rolling", {stop, stop, lead_moves}, 0, true},
    {"crashes", {kill, kill, kill, blackout}, 20},
    {"partitions", {isolate, tangle, sever, freeze}, 10},
    {"disks", {disk_fills, disk_fills, disk_hangs, isolate, lead_moves}, 30},
    {"trust", {isolate, tangle, lead_moves, applier_hangs, freeze}, 30},
    {"lines", {sever, sever, lead_moves, isolate, applier_hangs}, 20},
    {"power", {disk_fails, disk_fails, kill, blackout, disk_fills}, 10},
    {"clocks", {clock_jumps, clock_jumps, lead_moves, kill, freeze}, 10},
    {"churn",
     {kill, blackout, stop, freeze, isolate, tangle, sever, disk_hangs,
      disk_fills, disk_fails, applier_hangs, clock_jumps, lead_moves},
     20},
  };
  return all[seed % all.size()];
}

/// Sets small limits for the Raft host, so that a light load reaches them. A
/// message has about 110 bytes.
void shrink_host(cluster::host_limits& x, dice& chance) {
  x.flush.entries_max = chance.one_of({64, 4096});
  x.round_entries_max = chance.one_of({1, 1000});
  x.unapplied_entries_max = chance.one_of({64, 10'000});
  x.line_bytes_max = chance.one_of({2000, 100'000});
  x.unread_bytes_max = chance.one_of({500, 100'000});
  x.core = {.unapplied_bytes_max = chance.one_of({500, 20'000}),
            .cache_bytes_max = chance.one_of({0, 300, 5000}),
            .append_bytes_max = chance.one_of({1, 300, 1000}),
            .window_bytes_max = chance.one_of({1, 500, 4000}),
            .window_appends_max = chance.one_of({1, 3, 64})};
}

void shrink_link(cluster::link::bounds& x, dice& chance) {
  std::fill(x.window.begin() + 1, x.window.end(), chance.one_of({200, 2000}));
  x.frame_bytes_max = chance.one_of({200, 4000});
}

/// Chooses the client load. Half of the runs have few writes, because constant
/// writes hide election bugs: a candidate that must not win then lacks an entry
/// and loses anyway. A few runs write logs that are long enough for the nodes
/// to compare the checksums of their state.
void draw_load(plan& x, dice& chance) {
  x.call_gap = chance.percent(50) ? 2000 : chance.one_of({150, 400, 400});
  x.burst = chance.one_of({1, 3, 6});
  if (x.groups == 1 && x.call_gap == 150 && chance.percent(20))
    x.burst = 50;
  if (chance.percent(30))
    x.window = 2;
}

/// Chooses how the run ends. Only a few runs end with an idle period, because
/// it takes more time to simulate than the failures do.
void draw_end(plan& x, dice& chance) {
  if (chance.percent(10))
    x.idle = chance.percent(3) ? 60'000 : 2000;
  if (x.nodes == 1)
    return;
  if (chance.percent(30))
    x.end = chance.percent(15) ? ending::link_cut : ending::minority_ill;
  else if (chance.percent(20))
    x.end = ending::store_ruined;
}

/// Makes snapshots frequent, and gives each of them several chunks.
void draw_snapshots(plan& x, dice& chance) {
  x.trim = chance.one_of({0, 30, 100});
  x.host.replay_entries_max = chance.one_of({4, 20});
  x.host.snapshot_chunk_bytes = chance.one_of({500, 4000});
  x.host.core.cache_bytes_max = chance.one_of({0, 300});
}

void draw_tasks(plan& x, dice& chance) {
  if (x.nodes == 3 && chance.percent(25))
    x.tasks.push_back(task::upgrade);
  constexpr auto last = static_cast<std::uint64_t>(task::rebuild);
  for (auto n = chance.one_of({1, 1, 2}); x.tasks.size() < n;)
    x.tasks.push_back(static_cast<task>(chance.between(0, last)));
  x.spares = 1;
}

} // namespace

plan draw_plan(std::uint64_t seed, tier stores) {
  dice chance{~seed};
  auto res = theme_of(seed);
  res.stores = stores;
  res.nodes = static_cast<std::uint32_t>(
    chance.percent(80) ? 3 : chance.one_of({1, 5, 5}));
  auto groups = chance.percent(97) ? chance.one_of({1, 1, 1, 2, 2, 3})
                                   : chance.one_of({5, 9, 33});
  // The SQLite store needs group 0 and at least one more group.
  res.groups = std::max(static_cast<std::uint32_t>(groups),
                        stores == tier::sqlite ? 2U : 1U);
  res.duration = chance.one_of({4000, 8000, 12'000});
  res.term_runs = chance.one_of({1, 2, 64});
  draw_load(res, chance);
  if (res.gentle)
    return res;
  res.trouble_gap = chance.one_of({800, 2000, 3000});
  res.outage = chance.one_of({300, 2500, 2500, 8000});
  res.delay = chance.one_of({2, 2, 20, 100});
  res.job = chance.one_of({2, 30, 200});
  res.lag = chance.one_of({0, 0, 3, 20});
  if (res.burst < 50 && chance.percent(60))
    shrink_host(res.host, chance);
  if (res.burst < 50 && chance.percent(30))
    shrink_link(res.link, chance);
  draw_end(res, chance);
  if (res.nodes > 1 && res.burst < 50 && chance.percent(40))
    draw_snapshots(res, chance);
  if (res.nodes > 1 && chance.percent(40))
    draw_tasks(res, chance);
  return res;
}

} // namespace jindou::sim::nodes
