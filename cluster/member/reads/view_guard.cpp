#include "cluster/member/reads/view_guard.hpp"

#include "cluster/member/slow/slow_members.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

view_guard::view_guard(roster& all, readiness& ready)
    : roster_(all),
      readiness_(ready),
      groups_(all.options.groups, {{all.size(), all.place}}),
      barriers_(all.options.groups) {
  for (group_id g = 0; g < groups_.size(); ++g)
    all.options.cache_validity->publish(g, long_ago, false);
}

// -- members ------------------------------------------------------------------

void view_guard::forget(group_id group, member_place who) {
  if (who == roster_.place)
    groups_[group].read_lease = {roster_.size(), who};
  else
    groups_[group].read_lease.forget(who);
}

bool view_guard::lease_expired(group_id group, node_id node) {
  JINDOU_MUTANT_POINT("removed-with-lease", return true);
  const auto* p = roster_.peer_of(node);
  return groups_[group].read_lease.expired(
    p != nullptr ? std::optional{p->place} : std::nullopt, roster_.now.steady);
}

read_lease::seats view_guard::seats_of(const hosted_replica& x) const {
  read_lease::seats res{.voter_count = voter_count(x)};
  for (const auto& m : x.core.shared().quorum().members()) {
    auto at = std::ranges::find(roster_.members, m.node, &listed_member::node);
    if (at == roster_.members.end()) {
      // The member can have any place, so only the leader can tell when a
      // change is visible there.
      res.readers = UINT8_MAX;
      continue;
    }
    auto bit = static_cast<std::uint8_t>(1U << at->place);
    res.readers |= bit;
    if (m.role == raft::member_role::voter)
      res.voters |= bit;
  }
  return res;
}

// -- heartbeats ---------------------------------------------------------------

void view_guard::heard(const peer_node& from) {
  if (from.last.report)
    reports_[from.place].asked = true;
  for (auto x : roster_.replicas.all()) {
    const auto& row = from.last.rows[x->group()];
    auto& of = groups_[x->group()];
    auto sent = from.heartbeats.echoed_at();
    of.read_lease.applied(from.place, row.applied);
    if (x->core.leads() && row.raft.term == x->core.term()
        && row.raft.leader == x->core.leader_id())
      of.read_lease.answered(from.place, sent);
    if (!row.ready)
      continue;
    JINDOU_MUTANT_POINT("trust-from-receipt", sent = roster_.now.steady);
    of.read_lease.take({row.raft.term, row.raft.commit, row.read_lease_ms,
                        row.excused, row.visible_index},
                       x->core.term(), sent);
    if (row.has_leader_lease && from.last.echo > of.progress.round) {
      of.progress.round = from.last.echo;
      of.progress.commit = row.raft.commit;
    }
  }
}

void view_guard::fill(const hosted_replica& x, const peer_node& to,
                      group_row& row) {
  row.has_read_lease = has_read_lease(x.group());
  if (!row.ready)
    return;
  auto& of = groups_[x.group()];
  auto now = roster_.now.steady;
  // While the leader is the only voter, it grants no read leases. The other
  // members accept no clients yet, so they need no lease and writes do not wait
  // for them.
  auto alone = x.core.shared().sole_voter();
  row.has_leader_lease = alone || now < of.read_lease.leader_lease_end();
  if (alone)
    return;
  // Writes wait for every lease holder to apply them. So a peer gets no lease
  // if it serves no clients: its replica is quarantined, it is not a voter, or
  // it is leaving the cluster.
  auto takes_part = to.last.rows[x.group()].raft.term != 0
                    && votes(x, to.replicas[x.group()])
                    && roster_.entry_of(to.node).state != member_state::leaving;
  auto given = of.read_lease.give(
    to.place, row.raft.commit, takes_part ? to.heartbeats.heard_at() : long_ago,
    now, is_suspected(roster_, to));
  row.read_lease_ms = takes_part ? static_cast<std::uint16_t>(given.ms) : 0;
  row.excused = given.excused;
  row.visible_index = given.visible_index;
}

void view_guard::send_report(peer_node& to) {
  auto& [owed, asked] = reports_[to.place];
  if (owed.empty() && !asked)
    return;
  if (owed.empty()) {
    asked = false;
    owed.resize(groups_.size());
    std::ranges::transform(to.last.rows, owed.begin(), &group_row::applied);
  }
  for (; !owed.empty(); owed.pop_back()) {
    auto x = roster_.replicas.find(static_cast<group_id>(owed.size() - 1));
    if (x != nullptr && !x->quarantined
        && x->core.applied_index() < owed.back())
      return;
  }
  to.heartbeats.schedule();
}

// -- ticks and flushes --------------------------------------------------------

void view_guard::settle() {
  for (auto& x : asked_)
    admit(x);
  asked_.clear();
  for (auto x : roster_.replicas.touched())
    settle(*x);
  for (auto& p : roster_.peers)
    send_report(p);
  answer();
}

void view_guard::settle(const hosted_replica& x) {
  auto& of = groups_[x.group()];
  of.read_lease.seat(seats_of(x));
  of.read_lease.applied(roster_.place, x.core.applied_index());
  if (x.core.leads())
    of.read_lease.lead(x.core.term(), roster_.now.steady);
  auto commit = x.quarantined ? std::nullopt : x.core.read_index();
  if (commit)
    lead(x, *commit);
  else
    of.has_leader_lease = false;
  auto until = x.quarantined ? long_ago : of.read_lease.until();
  if (commit && x.core.shared().sole_voter())
    until = cache_validity::for_ever;
  // Below that level, nothing reads the group and no service works for it.
  const auto is_served = x.level >= oldest_served_level;
  if (until != of.until || commit.has_value() != of.leads
      || is_served != of.is_served) {
    of.until = until;
    of.leads = commit.has_value();
    of.is_served = is_served;
    roster_.options.cache_validity->publish(
      x.group(), is_served ? until : long_ago, is_served && of.leads);
  }
  if (!barriers_.empty() && !x.quarantined && is_served)
    advance_barriers(x);
}

void view_guard::lead(const hosted_replica& x, raft::log_index commit) {
  auto& of = groups_[x.group()];
  auto now = roster_.now.steady;
  of.read_lease.renew(commit, now);
  auto has_leader_lease
    = x.core.shared().sole_voter() || now < of.read_lease.leader_lease_end();
  // Tell the peers immediately when this leader starts to accept proposals or
  // gains its lease. Their queued proposals wait for the first event, and their
  // read barriers wait for the second.
  if (!of.leads || (has_leader_lease && !of.has_leader_lease))
    for (auto& p : roster_.peers)
      p.heartbeats.ask();
  of.has_leader_lease = has_leader_lease;
}

// -- read barriers ------------------------------------------------------------

void view_guard::admit(barrier& what) {
  auto& replicas = roster_.replicas;
  if (what.groups.empty())
    for (group_id g = 0; g < groups_.size(); ++g)
      if (!readiness_.given_up(g))
        what.groups.push_back(g);
  auto usable = [&](group_id g) {
    return replicas.find(g) != nullptr && !replicas.find(g)->quarantined;
  };
  if (what.groups.empty() || !std::ranges::all_of(what.groups, usable)) {
    replicas.out().outcomes.push_back({what.answer, errc::unavailable});
    return;
  }
  for (auto g : what.groups)
    replicas.touch(*replicas.find(g));
  auto& [groups, until_visible, reply] = what;
  barriers_.add(groups, until_visible, std::move(reply), roster_.round,
                roster_.now.steady + request_deadline_ms);
}

void view_guard::advance_barriers(const hosted_replica& x) {
  auto& of = groups_[x.group()];
  auto now = of.progress;
  if (of.has_leader_lease)
    now = {roster_.round, x.core.shared().commit()};
  now.applied = x.core.applied_index();
  now.visible_index = x.core.shared().sole_voter()
                        ? now.applied
                        : of.read_lease.visible_index();
  if (barriers_.advance(x.group(), now))
    for (auto& p : roster_.peers)
      p.heartbeats.ask_for_report();
  if (!barriers_.asks(x.group(), roster_.round))
    return;
  // Ask the leader for its commit index now. If no leader accepts requests yet,
  // a later regular heartbeat gets the index.
  if (auto leader = roster_.ready_leader(x); leader != nullptr)
    leader->heartbeats.ask();
}

void view_guard::expire(std::int64_t now, errc why) {
  for (auto& x : std::exchange(asked_, {}))
    admit(x);
  roster_.total.barriers_expired += barriers_.expire(now, why);
  answer();
}

void view_guard::answer() {
  for (auto& [to, error] : barriers_.take())
    roster_.replicas.out().outcomes.push_back({std::move(to), error});
}

} // namespace jindou::cluster
