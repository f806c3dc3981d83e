#include "cluster/member/roster.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::cluster {

roster::roster(replica_set& own, member_options given)
    : replicas(own),
      options(std::move(given)),
      list(options.list),
      round(options.boot << 44 | 1),
      pace(options.groups) {
  JINDOU_ASSERT(options.cache_validity
                && options.members.size() <= cluster_members_max);
  seat();
}

void roster::seat() {
  if (list && list->find(options.self) != nullptr) {
    members = list->all;
  } else if (members.empty()) {
    for (const auto& x : options.members)
      members.push_back({x, static_cast<member_place>(members.size())});
  }
  place = entry_of(options.self).place;
  auto former = std::exchange(peers, {});
  for (const auto& x : members) {
    if (x.node() == options.self)
      continue;
    if (auto at = std::ranges::find(former, x.node(), &peer_node::node);
        at != former.end()) {
      peers.push_back(std::move(*at));
      peers.back().place = x.place;
      continue;
    }
    auto& p = peers.emplace_back(peer_node{
      x.node(), x.place, peer_stream{replicas.limits().unread_bytes_max}});
    p.last.rows.resize(options.groups);
    p.status.rows.resize(options.groups);
    p.replicas.resize(options.groups);
  }
}

const listed_member& roster::entry_of(node_id node) const {
  auto at = std::ranges::find(members, node, &listed_member::node);
  JINDOU_ASSERT(at != members.end());
  return *at;
}

bool roster::admits(const peer_node& p) const {
  auto knows_level = p.level >= target_level;
  JINDOU_MUTANT_POINT("old-version-admitted", knows_level = true);
  return knows_level && (!list || entry_of(p.node).runs_on(p.data_uuid));
}

std::uint32_t roster::votes_in(node_id node) const {
  auto p = std::ranges::find(peers, node, &peer_node::node);
  auto is_voter = [&](const hosted_replica* x) {
    const auto& self = x->core.shared();
    auto id = p != peers.end() ? p->replicas[x->group()] : self.id();
    return std::ranges::count(self.applied_members().all,
                              raft::member{id, node})
           > 0;
  };
  return static_cast<std::uint32_t>(
    std::ranges::count_if(replicas.all(), is_voter));
}

std::size_t roster::rank(member_place who, group_id group) const {
  auto position = static_cast<std::size_t>(
    std::ranges::find(members, who, &listed_member::place) - members.begin());
  return (position + size() - group % size()) % size();
}

peer_node* roster::peer_of(node_id node) {
  auto i = std::ranges::find(peers, node, &peer_node::node);
  return i != peers.end() ? &*i : nullptr;
}

peer_node* roster::peer_of(const hosted_replica& x, raft::replica_id id) {
  for (auto& p : peers)
    if (id != 0 && p.replicas[x.group()] == id)
      return &p;
  return nullptr;
}

peer_node* roster::ready_leader(const hosted_replica& x) {
  auto p = peer_of(x, x.core.leader_id());
  if (p == nullptr)
    return nullptr;
  const auto& row = p->last.rows[x.group()];
  return row.ready && row.raft.term == x.core.term() ? p : nullptr;
}

node_id roster::leader_of(const hosted_replica& x) const {
  if (x.quarantined || x.core.leader_id() == 0)
    return 0;
  for (const auto& p : peers)
    if (p.replicas[x.group()] == x.core.leader_id())
      return p.node;
  return x.core.leads() ? options.self : 0;
}

std::uint8_t roster::hears() const {
  return static_cast<std::uint8_t>(std::ranges::count_if(
    peers, [this](const peer_node& p) { return p.punctual() && admits(p); }));
}

bool roster::out_of_space(const hosted_replica& x) const {
  std::size_t full = replicas.store_full() ? 1 : 0;
  std::size_t heard = 0, heard_by_leader = 0;
  for (const auto& p : peers) {
    if (!p.heartbeats.alive() || !votes(x, p.replicas[x.group()]))
      continue;
    ++heard;
    full += p.last.full ? 1U : 0U;
    if (p.replicas[x.group()] == x.core.leader_id())
      heard_by_leader = p.last.hears;
  }
  auto voters = voter_count(x);
  auto reached = std::min(std::max(heard, heard_by_leader) + 1, voters);
  return full > 0 && voters > 1 && reached <= voters / 2 + full;
}

void roster::compare_clocks() {
  std::array<peer_clock, cluster_members_max> clocks;
  std::size_t known = 0;
  for (const auto& p : peers)
    if (const auto x = p.heartbeats.clock(now.steady))
      clocks[known++] = *x;
  std::uint64_t log_time = 0;
  for (const auto* x : replicas.all())
    log_time = std::max(log_time, x->core.shared().log_time());
  time = cluster_time_of(static_cast<std::int64_t>(now.wall),
                         std::span{clocks}.first(known), size(),
                         static_cast<std::int64_t>(log_time));
  JINDOU_MUTANT_POINT("own-clock-trusted", (time = {now.wall, true, true}));
  replicas.ids().limit_clock(static_cast<std::int64_t>(time.now));
}

void roster::blame(peer_node& from) {
  ++total.records_refused;
  if (!std::exchange(from.blamed, true))
    replicas.out().alarms.push_back(
      {.kind = host_alarm::what::bad_record, .node = from.node});
}

} // namespace jindou::cluster
