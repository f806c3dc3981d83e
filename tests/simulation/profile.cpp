#include "tests/simulation/profile.hpp"

#include <algorithm>
#include <array>

namespace jindou::sim {

namespace {

constexpr unsigned partitions = isolation | split | broken_links;
constexpr unsigned any_fault = (1U << fault_kinds) - 1 - lost_disk;

constexpr std::array<profile, 10> profiles{{
  {"elections", partitions | pause},
  {"backup", split | isolation | no_credit},
  {"persist", crash | power_cut, false, 30},
  {"disks", disk_hang | crash | isolation, false, 20},
  {"transfers", transfer | clog | crash | broken_links, false, 10},
  {"churn", any_fault, false, 10},
  {"figure-8", crash | isolation, true, 50},
  {"hasty-votes", crash | broken_links | clog, true, 40},
  {"hasty-disks", disk_hang | crash | isolation, true, 40},
  {"hasty-churn", any_fault, true, 20},
}};

setup draw_group(dice& chance, bool hasty) {
  setup res;
  res.nodes = res.voters = chance.one_of({1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5});
  res.blank = chance.percent(30);
  res.term_runs = chance.one_of({1, 2, 64});
  res.core.seed = chance.between(0, 1U << 30);
  if (hasty)
    res.core.ticks = {0, 4, 8, 8, 1'000'000, 8};
  // These small limits hold few entries, because an entry has 56 to 120 bytes.
  if (chance.percent(70))
    res.core.limits = {.unapplied_bytes_max = chance.one_of({500, 20'000}),
                       .cache_bytes_max = chance.one_of({0, 300, 5000}),
                       .append_bytes_max = chance.one_of({1, 200, 1000}),
                       .window_bytes_max = chance.one_of({1, 500, 4000}),
                       .window_appends_max = chance.one_of({1, 3, 64})};
  return res;
}

} // namespace

profile draw_profile(dice& chance) {
  auto res = profiles.at(chance.between(0, profiles.size() - 1));
  res.group = draw_group(chance, res.hasty);
  if (chance.percent(50)) {
    res.loss = chance.between(0, 30);
    res.repetition = chance.between(0, 50);
    res.stragglers = chance.between(0, 20);
  }
  if (chance.percent(40)) {
    res.changes = chance.one_of({3, 10, 50});
    res.group.nodes
      = std::min<std::size_t>(res.group.voters + chance.between(0, 3), 7);
    res.faults |= chance.percent(50) ? lost_disk : 0U;
  }
  res.trimming = chance.one_of({0, 0, 1, 10});
  res.batching = chance.one_of({0, 20, 80});
  res.delay = chance.one_of({2, 20, 100});
  res.job = chance.one_of({2, 30, 200});
  res.outage = chance.one_of({300, 2000, 2000, 10'000});
  // Half of the runs have few writes, because constant writes hide election
  // bugs: a candidate that must not win then lacks an entry and loses anyway.
  auto quiet = chance.percent(50);
  res.proposal_gap = quiet ? 4000 : chance.one_of({60, 300});
  res.fault_gap = quiet ? 3500 : chance.one_of({800, 3500});
  return res;
}

} // namespace jindou::sim
