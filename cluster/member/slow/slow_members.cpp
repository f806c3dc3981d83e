#include "cluster/member/slow/slow_members.hpp"

#include "cluster/member/lead_choice.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::cluster {

namespace {

bool names_as_late(pace_report x, const peer_node& p) {
  return (x.late_peers >> p.place & 1) != 0;
}

/// True if a majority of the voters of `x` is punctual, and has a report for
/// which `agrees` is true. These voters can elect a leader among themselves.
bool majority_reports(const roster& all, const hosted_replica& x, auto agrees) {
  const auto counts = [&](const peer_node& p) {
    return p.punctual() && p.last.rows[x.group()].raft.term != 0
           && votes(x, p.replicas[x.group()]) && agrees(p.report);
  };
  const auto own = !is_learner(x) && agrees(all.report) ? 1 : 0;
  return std::cmp_greater(own + std::ranges::count_if(all.peers, counts),
                          voter_count(x) / 2);
}

bool majority_has_fast_stores(const roster& all, const hosted_replica& x) {
  return majority_reports(all, x, [](pace_report y) { return !y.slow_store; });
}

void measure_links(roster& all) {
  std::vector<std::int64_t> delays;
  delays.reserve(all.peers.size());
  for (const auto& p : all.peers)
    if (p.stream.link().up)
      delays.push_back(p.heartbeats.delay(all.now.steady));
  const auto majority_ms = majority_rtt(std::move(delays), all.size());
  unsigned late = 0;
  for (auto& p : all.peers) {
    p.pace.tick(
      {p.heartbeats.delay(all.now.steady), majority_ms, p.heartbeats.alive()});
    late |= p.pace.late() ? 1U << p.place : 0;
  }
  all.report.late_peers = static_cast<std::uint8_t>(late);
  all.report.slow_links = static_cast<std::uint8_t>(std::ranges::count_if(
    all.peers, [](const peer_node& p) { return p.pace.slow(); }));
}

void measure_store(roster& all) {
  all.pace.tick();
  for (const auto* x : all.replicas.all()) {
    // A write also waits while the disk is full, which has its own rules.
    if (x->quarantined || x->frozen || all.replicas.store_full())
      continue;
    const auto& self = x->core.shared();
    all.pace.note(x->group(), {self.jobs().waited(),
                               std::min(self.commit(), self.log().durable()),
                               self.applied_index()});
  }
  all.report.slow_store = all.pace.slow();
}

} // namespace

void measure_paces(roster& all) {
  measure_links(all);
  measure_store(all);
}

void report_pace(const roster& all, peer_node& to) {
  if (std::exchange(to.report_sent, all.report) != all.report)
    to.stream.send(raft_record::pace, peer::lane::control, encode(all.report));
}

bool has_slow_link(const roster& all, const hosted_replica& x,
                   const peer_node& p) {
  return p.pace.late() && majority_reports(all, x, [&p](pace_report y) {
           return names_as_late(y, p);
         });
}

bool has_slow_store(const roster& all, const hosted_replica& x) {
  return all.report.slow_store && majority_has_fast_stores(all, x);
}

bool is_suspected(const roster& all, const peer_node& p) {
  const auto reports = [&p](const peer_node& other) {
    return other.punctual() && names_as_late(other.report, p);
  };
  return p.pace.late() || std::ranges::any_of(all.peers, reports)
         || (p.report.slow_store && !all.report.slow_store);
}

bool helps_slow_leader(const roster& all, const hosted_replica& x,
                       const peer_node& p, raft::message::what kind) {
  using enum raft::message::what;
  // A leader with a slow store transfers its leadership, which needs appends.
  if (kind == append)
    return has_slow_link(all, x, p);
  return (kind == pre_vote || kind == vote)
         && (has_slow_link(all, x, p)
             || (p.report.slow_store && majority_has_fast_stores(all, x)));
}

} // namespace jindou::cluster
