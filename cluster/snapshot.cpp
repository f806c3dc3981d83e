#include "cluster/snapshot.hpp"

#include "cluster/node_name.hpp"
#include "messages/peers/member_request.hpp"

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

/// Returns what is wrong with the replicas of the responding peer `p`, or "".
std::string_view weakness_of(const roster& all, const peer_node& p,
                             const raft_snapshot& status) {
  std::string_view res;
  for (const auto& group : status.groups) {
    const auto& x = *all.replicas.find(group.id);
    const auto& row = p.last.rows[group.id];
    if (!is_learner(x) && !votes(x, p.replicas[group.id]))
      return "is no voter yet";
    // A replica clears the rows of its peers while it receives a snapshot.
    if (!x.quarantined && !x.frozen && !is_learner(x) && row.raft.term == 0)
      return "has set a replica aside";
    // If no node has a read lease, the group lacks a leader, and no single
    // member is to blame.
    if (group.has_read_lease && !row.has_read_lease)
      res = p.last.full ? "is behind because its disk is full" : "is behind";
  }
  return res;
}

/// Returns a text that says why peer `p` does not fully take part in the
/// cluster. Returns an empty text for a healthy peer.
std::string_view absence_of(const roster& all, const peer_node& p,
                            const raft_snapshot& status) {
  auto state = all.entry_of(p.node).state;
  if (state == member_state::leaving)
    return "is being removed";
  if (state == member_state::lost)
    return "is lost and must be replaced";
  if (!p.heartbeats.alive())
    return p.stream.link().up ? "does not answer" : "is not linked";
  if (p.status.copy.groups_left > 0)
    return "is receiving snapshots";
  return weakness_of(all, p, status);
}

/// Returns what the addition, replacement or removal of `x` is waiting for.
std::string obstacle_of(const raft_snapshot::member& x,
                        const raft_snapshot& status) {
  auto state = x.listed.state;
  if (state == member_state::active || state == member_state::lost
      || !x.copy.blocked.empty())
    return x.copy.blocked;
  if (state == member_state::awaited)
    return name_of(x.listed.node())
           + " has not connected with an empty data directory";
  if (state == member_state::joining && !x.alive)
    return name_of(x.listed.node()) + " does not respond";
  if (auto n
      = std::ranges::count(status.groups, 0U, &raft_snapshot::group::leader))
    return std::to_string(n) + " Raft groups have no leader";
  if (state == member_state::leaving)
    return why_not_stop(status, x.listed.node());
  // See `may_promote` in member/changes/next_change.cpp.
  auto has_sole_voter
    = [](const auto& group) { return group.voters().size() == 1; };
  if (x.copy.groups_left == 0
      && std::ranges::any_of(status.groups, has_sole_voter))
    for (const auto& other : status.members)
      if (other.listed.state == member_state::awaited
          || (other.listed.state == member_state::joining && !other.alive))
        return "it becomes a voter together with "
               + name_of(other.listed.node()) + ", which is not running";
  return {};
}

raft_snapshot::member status_of(const roster& all, listed_member x,
                                const raft_snapshot::copy& own_copy) {
  auto p = std::ranges::find(all.peers, x.node(), &peer_node::node);
  auto own = p == all.peers.end();
  if (!all.list)
    x.data_uuid = own ? all.options.data_uuid : p->data_uuid;
  auto votes_in = all.votes_in(x.node());
  // A slow link still carries a majority, so it does not prevent a stop.
  auto links
    = static_cast<std::uint8_t>(own ? all.hears() + all.report.slow_links
                                    : p->last.hears + p->report.slow_links);
  if (own)
    return {std::move(x), true, newest_feature_level, votes_in, own_copy,
            {},           links};
  // A member that is being removed also declines to lead, but it keeps voting.
  auto unfit = p->last.unfit && x.state != member_state::leaving;
  return {std::move(x),   p->heartbeats.alive(),
          p->level,       votes_in,
          p->status.copy, {},
          links,          unfit};
}

raft_snapshot::peer status_of(const roster& all, const hosted_replica& x,
                              const peer_node& p) {
  const auto& row = p.last.rows[x.group()];
  auto id = p.replicas[x.group()];
  auto heard = p.heartbeats.heard_at();
  return {p.node,
          x.core.leads() ? x.core.match(id)
                         : std::max(row.raft.match, row.raft.commit),
          row.applied, heard == long_ago ? -1 : all.now.steady - heard,
          p.heartbeats.alive() && votes(x, id) && row.has_read_lease};
}

bool has_full_disk(const roster& all, node_id node) {
  const auto p = std::ranges::find(all.peers, node, &peer_node::node);
  return p == all.peers.end() ? all.replicas.store_full()
                              : p->heartbeats.alive() && p->last.full;
}

std::int64_t clock_offset_of(const roster& all, node_id node) {
  const auto time = static_cast<std::int64_t>(all.time.now);
  const auto p = std::ranges::find(all.peers, node, &peer_node::node);
  if (p == all.peers.end())
    return static_cast<std::int64_t>(all.now.wall) - time;
  const auto clock = p->heartbeats.clock(all.now.steady);
  return clock && clock->alive ? clock->compared_with(time) - time : 0;
}

} // namespace

raft_snapshot snapshot_of(const replica_set& replicas) {
  raft_snapshot res;
  res.group_count = replicas.all().size();
  res.groups.reserve(replicas.all().size());
  for (auto x : replicas.all()) {
    auto v = x->core.inspect();
    auto& to = res.groups.emplace_back();
    to.id = x->group();
    to.replica = x->core.shared().id();
    to.role = role_in_words(*x, v.role);
    to.term = v.term;
    to.members = x->core.shared().quorum().members();
    to.members_at = x->core.shared().quorum().at();
    to.applied_members_at = x->core.shared().applied_members().at;
    to.level = x->level;
    to.has_read_lease = v.ready && !x->quarantined;
    to.leader = to.has_read_lease ? to.members.front().node : 0;
    to.last = v.last;
    to.commit = v.commit;
    to.applied = v.applied;
  }
  std::ranges::sort(res.groups, {}, &raft_snapshot::group::id);
  return res;
}

raft_snapshot snapshot_of(const roster& all, const raft_snapshot::copy& copy) {
  auto res = snapshot_of(all.replicas);
  res.group_count = all.options.groups;
  res.list = all.list;
  res.target_level = all.target_level;
  res.total = all.total;
  res.time_ms = all.time.now;
  res.time_steady_ms = all.now.steady;
  res.time_has_majority = all.time.has_majority;
  res.clocks_agree = all.time.agreed;
  res.clock_ahead = all.clock_ahead();
  for (auto& to : res.groups) {
    const auto& x = *all.replicas.find(to.id);
    to.leader = all.leader_of(x);
    to.peers.reserve(all.peers.size());
    for (const auto& p : all.peers)
      to.peers.push_back(status_of(all, x, p));
  }
  res.members.reserve(all.size());
  for (const auto& x : all.members) {
    res.members.push_back(status_of(all, x, copy));
    res.members.back().clock_offset_ms = clock_offset_of(all, x.node());
    res.members.back().disk_full = has_full_disk(all, x.node());
  }
  return res;
}

void explain_members(const roster& all, raft_snapshot& status) {
  for (auto& x : status.members)
    x.blocked = obstacle_of(x, status);
  auto& text = status.missing;
  for (const auto& p : all.peers)
    if (auto why = absence_of(all, p, status); !why.empty())
      text += (text.empty() ? "node " : ", node ") + std::to_string(p.node)
              + ' ' + std::string{why};
}

} // namespace jindou::cluster
