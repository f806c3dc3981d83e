#include "tests/simulation/nodes/nemesis.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace jindou::sim::nodes {

namespace {

constexpr std::array trouble_names{"gets: kill until #",
                                   "gets: blackout until #",
                                   "gets: stop until #",
                                   "gets: freeze until #",
                                   "gets: isolate until #",
                                   "gets: tangle until #",
                                   "gets: sever",
                                   "gets: disk_hangs until #",
                                   "gets: disk_fills until #",
                                   "gets: disk_fails",
                                   "gets: applier_hangs until #",
                                   "gets: clock_jumps",
                                   "gets: lead_moves"};

void prolong(millis& x, millis until) {
  x = std::max(x, until);
}

void jump_clock(machine& x, dice& chance) {
  auto step = chance.one_of({500, 30'000, 3'700'000});
  x.wall_offset += chance.percent(50) ? step : -step;
}

} // namespace

nemesis::nemesis(environment& env, std::deque<machine>& machines)
    : env_(env), machines_(machines), ambush_(env.time.add([this] {
        if (env_.time.plan.ambush != 0)
          strike(machines_[victim_ - 1]);
      })) {
  // nop
}

machine& nemesis::anybody() {
  for (;;)
    if (auto& x = machines_[env_.time.chance.between(0, machines_.size() - 1)];
        !x.off())
      return x;
}

group_id nemesis::any_group() {
  return static_cast<group_id>(
    env_.time.chance.between(0, env_.time.plan.groups - 1));
}

machine& nemesis::strike() {
  auto victim = &anybody();
  auto group = any_group();
  for (auto& x : machines_)
    if (x.up() && x.cache_validity().leads(group)
        && env_.time.chance.percent(40))
      victim = &x;
  strike(*victim);
  return *victim;
}

void nemesis::ambush(node_id node) {
  if (!env_.time.chance.percent(env_.time.plan.ambush) || any_group() != 0)
    return;
  victim_ = node;
  env_.time.within(env_.time.chance.one_of({0, env_.time.plan.job}), ambush_);
}

void nemesis::strike(machine& x) {
  if (relented_)
    return;
  auto& chance = env_.time.chance;
  const auto& plan = env_.time.plan;
  auto now = env_.time.now();
  auto kind = plan.troubles[chance.between(0, plan.troubles.size() - 1)];
  auto until = now + chance.between(100, plan.outage);
  prolong(calm_from_, until);
  env_.time.note(x.id(), trouble_names.at(static_cast<std::size_t>(kind)),
                 {until});
  switch (kind) {
  case trouble::kill:
    return x.kill(chance.one_of({now, until}), chance.percent(50));
  case trouble::blackout:
    return blackout(until);
  case trouble::stop:
    return x.stop(std::min<millis>(until - now, 1000));
  case trouble::freeze:
    return prolong(x.frozen_until, until);
  case trouble::isolate:
    return block_around(x.id(), until, until);
  case trouble::tangle:
    return tangle(until);
  case trouble::sever:
    return env_.net.sever(x.id(), anybody().id());
  case trouble::disk_hangs:
    return prolong(x.threads().writer_hangs_until, until);
  case trouble::disk_fills:
    return fill_disk(x, until);
  case trouble::disk_fails:
    x.threads().store().failing = true;
    return;
  case trouble::applier_hangs:
    return hang_applier(x, until);
  case trouble::clock_jumps:
    return jump_clock(x, chance);
  case trouble::lead_moves:
    return move_lead(x);
  }
}

void nemesis::blackout(millis until) {
  for (auto& x : machines_)
    x.kill(env_.time.chance.between(env_.time.now(), until), true);
}

void nemesis::block_around(node_id node, millis in_until, millis out_until) {
  for (const auto& other : machines_) {
    env_.net.block(other.id(), node, in_until);
    env_.net.block(node, other.id(), out_until);
  }
}

void nemesis::tangle(millis until) {
  auto& chance = env_.time.chance;
  auto split = chance.percent(30);
  auto side = chance.between(0, 255);
  for (node_id from = 1; from <= machines_.size(); ++from)
    for (node_id to = 1; to <= machines_.size(); ++to)
      if (split ? ((side >> from ^ side >> to) & 1) != 0
                : from != to && chance.percent(35)) {
        env_.time.note(to, "does not hear #", {from});
        env_.net.block(from, to, until);
      }
}

/// Simulates a full disk. The node detects it by its check of free space, by a
/// failed write, or by both.
void nemesis::fill_disk(machine& x, millis until) {
  auto way = env_.time.chance.between(0, 3);
  if (way <= 1)
    prolong(x.short_of_space_until, until);
  if (way >= 1)
    prolong(x.threads().store().full_until, until);
}

void nemesis::hang_applier(machine& x, millis until) {
  const auto& plan = env_.time.plan;
  const auto has_several = plan.host.appliers > 1 && plan.groups > 1;
  const auto group = has_several ? any_group() : group_id{0};
  x.threads().hang_applier(group, until);
}

void nemesis::move_lead(machine& asked) {
  asked.post([group = any_group(), to = anybody().id()](cluster::host& host) {
    host.transfer(group, to, make_reply<void>([](result<void>) {}));
  });
}

millis nemesis::relent() {
  auto& plan = env_.time.plan;
  relented_ = true;
  plan.ambush = plan.lag = plan.trim = 0;
  plan.delay = plan.job = 2;
  for (auto& x : machines_) {
    if (x.threads().store().failing)
      x.kill(env_.time.now(), false);
    x.threads().store().failing = false;
  }
  return std::max(calm_from_, env_.time.now());
}

void nemesis::slow_down(machine& x, std::uint64_t way) {
  auto& chance = env_.time.chance;
  if (way == 3) {
    x.threads().slow_write = chance.one_of({300, 700, 1500, 4000});
    return env_.time.note(x.id(), "takes up to # ms for a write",
                          {x.threads().slow_write});
  }
  network::bottleneck limit;
  if (chance.percent(30))
    limit.latency = chance.one_of({200, 400, 800, 2500});
  else
    limit = {chance.one_of({30, 125, 250, 500}), chance.percent(50)};
  env_.time.note(x.id(), "is slow in way #: # kB/s, shared #, # ms",
                 {way, limit.rate, limit.shared, limit.latency});
  const network::bottleneck none;
  env_.net.slow_down(x.id(), way == 1 ? none : limit, way == 0 ? none : limit);
}

void nemesis::speed_up(machine& x) {
  x.threads().slow_write = 0;
  env_.net.speed_up();
}

void nemesis::part_for_good() {
  auto one = anybody().id();
  auto other = one;
  while (other == one)
    other = anybody().id();
  env_.time.note(one, "stays without a link to #", {other});
  env_.time.mark("link stays cut");
  // Set all wall clocks to the same time. Only a node that reaches both
  // separated nodes can be their leader, and a wrong clock would keep it from
  // leading.
  for (auto& x : machines_)
    x.wall_offset = machines_[0].wall_offset;
  env_.net.block(one, other, never);
  env_.net.block(other, one, never);
}

void nemesis::break_for_good(machine& x) {
  x.broken = true;
  auto way = env_.time.chance.between(0, 6);
  env_.time.note(x.id(), "stays ill in way #", {way});
  env_.time.mark("minority stays ill");
  if (way == 0)
    x.kill(never, env_.time.chance.percent(50));
  else if (way == 1)
    block_around(x.id(), never, 0);
  else if (way == 2)
    block_around(x.id(), 0, never);
  else if (way == 3)
    x.threads().writer_hangs_until = never;
  else if (way == 4)
    hang_applier(x, never);
  else
    x.short_of_space_until = never;
  if (way == 6)
    x.threads().store().full_until = never;
}

} // namespace jindou::sim::nodes
