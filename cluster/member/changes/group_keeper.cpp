#include "cluster/member/changes/group_keeper.hpp"

#include "cluster/member/changes/next_change.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <vector>

namespace jindou::cluster {

namespace {

node_facts facts_of(const roster& all, const hosted_replica& x,
                    const peer_node& p) {
  const auto& entry = all.entry_of(p.node);
  const auto& row = p.last.rows[x.group()];
  return {
    .node = p.node,
    .state = entry.state,
    .replica = p.replicas[x.group()],
    .alive = p.heartbeats.alive() && p.stream.link().boot > entry.boot_above,
    .caught_up = row.applied > 1
                 && row.applied + limits::flush_entries_max >= x.core.last(),
    .copying = p.status.copy.groups_left > 0};
}

std::vector<node_facts> facts_of(roster& all, view_guard& views,
                                 const hosted_replica& x) {
  std::vector<node_facts> res;
  res.reserve(all.peers.size());
  for (const auto& p : all.peers)
    res.push_back(facts_of(all, x, p));
  for (const auto& m : x.core.shared().quorum().members())
    if (m.node != all.options.self && all.peer_of(m.node) == nullptr)
      res.push_back({.node = m.node});
  for (auto& one : res)
    one.lease_expired = views.lease_expired(x.group(), one.node);
  return res;
}

/// True if the voters of `x` are the listed members with their current
/// replicas. This is the usual case, and checking it allocates no memory.
bool is_in_line(const roster& all, const hosted_replica& x) {
  return x.core.shared().quorum().members().size() == all.size()
         && std::ranges::all_of(all.peers, [&](const peer_node& p) {
              return votes(x, p.replicas[x.group()])
                     && all.entry_of(p.node).state != member_state::leaving;
            });
}

void keep_group(roster& all, view_guard& views, hosted_replica& x) {
  if (x.level < all.target_level)
    return all.replicas.raise_level(x, all.target_level);
  // Without a read lease for group 0, the list can be outdated. The leader
  // would then undo the changes of its predecessor.
  if (!views.has_read_lease(0) || is_in_line(all, x))
    return;
  auto step
    = next_change(x.core.shared().quorum().members(), facts_of(all, views, x));
  if (step && x.core.change(*step))
    all.replicas.touch(x);
}

} // namespace

void keep_groups(roster& all, view_guard& views) {
  if (!all.list || all.list->find(all.options.self) == nullptr)
    return;
  for (auto x : all.replicas.all())
    if (!x->quarantined && x->core.can_change())
      keep_group(all, views, *x);
}

} // namespace jindou::cluster
