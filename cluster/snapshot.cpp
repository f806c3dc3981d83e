#include "cluster/snapshot.hpp"

#include <algorithm>
#include <string>
#include <string_view>

namespace jindou::cluster {

namespace {

std::string_view role_in_words(const hosted_replica& x, raft::role role) {
  if (x.quarantined)
    return "aside";
  if (is_learner(x))
    return "guest";
  if (role == raft::role::follower)
    return "follower";
  return role == raft::role::leader ? "leader" : "candidate";
}

/// Returns a text that says why peer `p` does not fully take part in the
/// cluster. Returns an empty text for a healthy peer.
std::string_view absence_of(const roster& all, const peer_node& p) {
  if (!p.heartbeats.alive())
    return p.stream.link().up ? "does not answer" : "is not linked";
  for (auto x : all.replicas.all()) {
    if (!is_learner(*x) && !votes(*x, p.replicas[x->group()]))
      return "is no voter yet";
    if (!x->quarantined && p.last.rows[x->group()].raft.term == 0)
      return "has set a replica aside";
  }
  return {};
}

} // namespace

raft_snapshot snapshot_of(const replica_set& replicas) {
  raft_snapshot res;
  res.groups.reserve(replicas.all().size());
  for (auto x : replicas.all()) {
    auto v = x->core.inspect();
    auto& to = res.groups.emplace_back();
    to.id = x->group();
    to.replica = x->core.shared().id();
    to.role = role_in_words(*x, v.role);
    to.term = v.term;
    to.members = x->core.shared().quorum().members();
    to.has_read_lease = v.ready && !x->quarantined;
    to.leader = to.has_read_lease ? to.members.front().node : 0;
    to.last = v.last;
    to.commit = v.commit;
    to.applied = v.applied;
  }
  std::ranges::sort(res.groups, {}, &raft_snapshot::group::id);
  return res;
}

raft_snapshot snapshot_of(const roster& all) {
  auto res = snapshot_of(all.replicas);
  res.total = all.total;
  res.clock_ahead = all.clock_error() != 0;
  for (auto& to : res.groups) {
    const auto& x = *all.replicas.find(to.id);
    to.leader = all.leader_of(x);
    to.peers.reserve(all.peers.size());
    for (const auto& p : all.peers) {
      const auto& row = p.last.rows[to.id];
      auto said = std::max(row.raft.match, row.raft.commit);
      auto heard = p.heartbeats.heard_at();
      to.peers.push_back(
        {p.node, x.core.leads() ? x.core.match(p.replicas[to.id]) : said,
         row.applied, heard == long_ago ? -1 : all.now.steady - heard});
    }
  }
  for (const auto& p : all.peers)
    if (auto why = absence_of(all, p); !why.empty())
      res.missing += (res.missing.empty() ? "node " : ", node ")
                     + std::to_string(p.node) + ' ' + std::string{why};
  return res;
}

} // namespace jindou::cluster
