#include "actors/inspection/alerts/cluster/cluster_figures.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

void add_lag(node_lag& to, group_id group, raft::log_index commit,
             const raft_snapshot::peer& x) {
  auto unapplied = commit - std::min(commit, x.applied);
  to.unwritten += commit - std::min(commit, std::max(x.match, x.applied));
  to.unapplied += unapplied;
  to.age_ms = std::max(to.age_ms, x.age_ms);
  if (unapplied > to.worst) {
    to.worst = unapplied;
    to.worst_group = group;
  }
}

} // namespace

cluster_figures figures_of(const raft_snapshot& x) {
  cluster_figures res;
  res.total = x.total;
  res.clock_ahead = x.clock_ahead;
  res.missing = x.missing;
  res.upgrade = upgrade_state_of(x);
  res.members = x.members;
  for (auto& group : x.groups) {
    if (group.role == "aside")
      continue;
    res.led += group.role == "leader" ? 1U : 0U;
    res.leaderless += group.leader == 0 ? 1U : 0U;
    res.without_read_lease += group.has_read_lease ? 0U : 1U;
    res.waiting += group.waiting;
    // A replica that is catching up knows no commit index beyond the end of its
    // own log. So the applied indexes of its peers also count as committed.
    auto commit = group.commit;
    for (auto& other : group.peers)
      commit = std::max(commit, other.applied);
    add_lag(res.own, group.id, commit, {0, group.last, group.applied});
    for (auto& other : group.peers)
      add_lag(res.peers[other.node], group.id, commit, other);
  }
  return res;
}

} // namespace jindou::actors::inspection
