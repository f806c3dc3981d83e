#include "cluster/member/roster.hpp"

#include "messages/basics/assert.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

roster::roster(replica_set& own, member_options given)
    : replicas(own), options(std::move(given)), round(options.boot << 44 | 1) {
  JINDOU_ASSERT(options.cache_validity && size() <= cluster_members_max);
  for (std::size_t n = 0; n < size(); ++n) {
    auto i = static_cast<member_place>(n);
    if (options.members[i] == options.self) {
      place = i;
      continue;
    }
    peers.push_back(
      {options.members[i], i, peer_stream{own.limits().unread_bytes_max}});
    peers.back().last.rows.resize(options.groups);
    peers.back().replicas.resize(options.groups);
  }
  JINDOU_ASSERT(peers.size() + 1 == size());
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
    peers, [](const peer_node& p) { return p.heartbeats.alive(); }));
}

bool roster::out_of_space(const hosted_replica& x) const {
  std::size_t full = replicas.store_full() ? 1 : 0;
  std::size_t heard = hears();
  for (const auto& p : peers) {
    full += p.last.full && p.heartbeats.alive() ? 1U : 0U;
    if (p.heartbeats.alive() && p.replicas[x.group()] == x.core.leader_id())
      heard = std::max<std::size_t>(heard, p.last.hears);
  }
  return full > 0 && heard + 1 - full <= size() / 2
         && !x.core.shared().sole_voter();
}

std::uint64_t roster::clock_error() const {
  constexpr std::int64_t hour = 3'600'000;
  std::size_t behind = 0;
  auto least = INT64_MAX;
  for (const auto& p : peers) {
    if (p.heartbeats.alive() && p.heartbeats.clock_lead() > hour) {
      ++behind;
      least = std::min(least, p.heartbeats.clock_lead());
    }
  }
  return behind > size() / 2 ? static_cast<std::uint64_t>(least) : 0;
}

void roster::blame(peer_node& from) {
  ++total.records_refused;
  if (!std::exchange(from.blamed, true))
    replicas.out().alarms.push_back(
      {.kind = host_alarm::what::bad_record, .node = from.node});
}

} // namespace jindou::cluster
