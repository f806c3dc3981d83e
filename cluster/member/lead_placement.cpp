#include "cluster/member/lead_placement.hpp"

#include "cluster/member/slow/slow_members.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// A member counts as stable for choosing a leader if its health and the number
/// of peers it reaches have not changed for this many ticks. This is longer
/// than all members need to notice that one of them has stopped responding.
constexpr std::uint64_t steady_ticks = 20;

/// After repeated losses of a peer, a difference in the number of reachable
/// peers must last this long (1.75 s). Packet loss causes shorter differences
/// all the time. If a link is down, the proposals across it wait for this time,
/// and for 0.5 s until the silence is noticed. The sum is less than half of the
/// request timeout.
constexpr std::uint64_t steady_ticks_max = 35;

/// This node must be far for this many ticks (6 s) before it gives up its
/// leaderships. That covers three measurements, so that a few slow responses
/// from a busy machine have no effect.
constexpr std::uint64_t far_ticks_min = 120;

/// A leader counts as new for this many ticks (10 s).
constexpr std::uint64_t new_leader_ticks = 200;

/// The request timeout, in ticks.
constexpr std::uint64_t request_ticks = request_deadline_ms / 50;

/// The disk counts as hanging after this many ticks without a response. A few
/// ticks later, the Raft leaders on this node would step down without choosing
/// a successor.
constexpr unsigned hanging_ticks = 15;

/// This node gives up its leaderships if it has been unable to apply any log
/// entry for this many ticks (2 s). The next leader needs another 2 s to let
/// this node's read lease expire. A write that waits for both must still finish
/// within the request timeout.
constexpr unsigned stuck_ticks = 40;

constexpr std::uint64_t transfer_retry_ticks = 80;
constexpr std::int64_t hand_over_ms = 2'000;

bool can_lead(const peer_node& p) {
  return p.punctual() && !p.last.unfit;
}

} // namespace

lead_placement::lead_placement(roster& all, const catch_up& old_entries)
    : roster_(all), catch_up_(old_entries), groups_(all.options.groups) {
  // nop
}

// -- requests -----------------------------------------------------------------

void lead_placement::transfer(group_id group, node_id to,
                              reply_ptr<void> done) {
  auto refuse = [&](errc why) {
    roster_.replicas.out().outcomes.push_back({std::move(done), why});
  };
  auto x = roster_.replicas.find(group);
  if (x == nullptr)
    return refuse(errc::not_found);
  auto is_target = [to](const raft::member& m) {
    return m.node == to && m.role == raft::member_role::voter;
  };
  if (std::ranges::none_of(x->core.shared().quorum().members(), is_target))
    return refuse(errc::invalid_argument);
  auto p = roster_.peer_of(to);
  if (p != nullptr ? !can_lead(*p) : unfit_)
    return refuse(errc::unavailable);
  wish(group, to);
  requests_.push_back({std::move(done), group, to});
}

void lead_placement::wish(group_id group, node_id node) {
  adopt(group, {groups_[group].wish.serial + 1, node});
  for (auto& p : roster_.peers)
    p.heartbeats.schedule();
}

void lead_placement::adopt(group_id group, lead_wish x) {
  if (auto& of = groups_[group]; x > of.wish) {
    of.wish = x;
    of.requested_until = ticks_ + request_ticks;
  }
}

void lead_placement::hand_over(reply_ptr<void> done) {
  leaving_ = roster_.round;
  for (auto& x : groups_)
    x.retry = 0;
  requests_.push_back({std::move(done)});
}

std::optional<errc> lead_placement::outcome_of(request& x) {
  auto now = roster_.now.steady;
  if (!x.deadline)
    x.deadline = now + (x.to == 0 ? hand_over_ms : request_deadline_ms);
  if (x.to == 0 ? handed_over() : transferred(x))
    return errc::none;
  if (now < *x.deadline
      && (x.to != 0 || std::ranges::any_of(roster_.peers, can_lead)))
    return std::nullopt;
  if (x.to != 0 && groups_[x.group].wish.node == x.to)
    // Cancel the transfer, so that it does not happen after the failure was
    // reported.
    wish(x.group, 0);
  return errc::unavailable;
}

bool lead_placement::transferred(const request& x) {
  const auto& of = *roster_.replicas.find(x.group);
  return roster_.leader_of(of) == x.to
         && (of.core.read_index() || roster_.ready_leader(of) != nullptr);
}

/// True if this node has finished giving away its leaderships: other nodes lead
/// the groups, and all responding peers know that they must not transfer a
/// leadership back.
bool lead_placement::handed_over() {
  auto knows = [this](const peer_node& p) {
    return !p.heartbeats.alive() || p.heartbeats.echoed() >= leaving_;
  };
  auto settled = [this](const hosted_replica* x) {
    return x->quarantined || x->core.shared().sole_voter() || is_learner(*x)
           || roster_.ready_leader(*x) != nullptr;
  };
  return std::ranges::all_of(roster_.peers, knows)
         && std::ranges::all_of(roster_.replicas.all(), settled);
}

void lead_placement::abandon() {
  for (auto& x : std::exchange(requests_, {}))
    roster_.replicas.out().outcomes.push_back(
      {std::move(x.done), errc::stopping});
}

// -- heartbeats ---------------------------------------------------------------

void lead_placement::heard(const peer_node& from) {
  members_[from.place].announced = from.last.unfit;
  for (group_id g = 0; g < groups_.size(); ++g)
    adopt(g, from.last.rows[g].wish);
}

void lead_placement::fill(const hosted_replica& x, group_row& row) const {
  row.wish = groups_[x.group()].wish;
  row.declines = declines(x);
}

bool lead_placement::declines(const hosted_replica& x) const {
  return x.quarantined || is_learner(x) || catch_up_.failed(x.group())
         || has_slow_store(roster_, x);
}

std::size_t lead_placement::waiting_peers() const {
  return std::ranges::count_if(roster_.peers, [this](const peer_node& p) {
    return !members_[p.place].backoff.elapsed();
  });
}

// -- ticks and flushes --------------------------------------------------------

void lead_placement::tick() {
  ++ticks_;
  due_ = true;
  for (const auto& p : roster_.peers) {
    auto& of = members_[p.place];
    // A new member can get the place of a removed one.
    if (of.node != p.node)
      of = {.node = p.node};
    of.backoff.tick(state_of(p));
  }
  measure_distances();
}

lead_backoff::peer_state lead_placement::state_of(const peer_node& p) const {
  using enum lead_backoff::peer_state;
  auto is_worse = p.pace.slow() || p.last.hears < roster_.hears()
                  || (p.report.slow_store && !roster_.report.slow_store);
  if (p.heartbeats.alive())
    return is_worse ? impaired : up;
  if (members_[p.place].announced)
    return stopped;
  if (roster_.hears() == 0)
    return isolated;
  return p.stream.link().up ? impaired : lost;
}

void lead_placement::measure_distances() {
  // A peer that is down counts with its last time. Otherwise a far member would
  // get leaderships during each restart of a near one.
  std::vector<std::int64_t> round_trips;
  round_trips.reserve(roster_.peers.size());
  for (const auto& p : roster_.peers)
    if (auto ms = p.heartbeats.round_trip())
      round_trips.push_back(*ms);
  auto own = majority_rtt(std::move(round_trips), roster_.size());
  roster_.majority_rtt_ms = own;
  auto best = own != 0 ? own : std::uint16_t{UINT16_MAX};
  for (const auto& p : roster_.peers)
    if (p.status.majority_rtt_ms != 0)
      best = std::min(best, p.status.majority_rtt_ms);
  for (const auto& p : roster_.peers)
    members_[p.place].away = distance_of(p.status.majority_rtt_ms, best);
  far_ticks_ = distance_of(own, best) == distance::far ? far_ticks_ + 1 : 0;
}

bool lead_placement::is_ready(const peer_node& p) const {
  // The rows are cleared for groups in which the local replica takes no part.
  auto caught_up = [&](const hosted_replica* x) {
    return x->frozen || roster_.leader_of(*x) == 0
           || p.last.rows[x->group()].has_read_lease;
  };
  return p.status.copy.groups_left == 0
         && std::ranges::all_of(roster_.replicas.all(), caught_up);
}

void lead_placement::settle() {
  if (!std::exchange(due_, false) && requests_.empty())
    return;
  assess();
  for (auto x : roster_.replicas.all())
    if (x->core.leads())
      place(*x);
    else
      groups_[x->group()].followed_at = ticks_;
  std::erase_if(requests_, [this](request& x) {
    auto outcome = outcome_of(x);
    if (outcome)
      roster_.replicas.out().outcomes.push_back({std::move(x.done), *outcome});
    return outcome.has_value();
  });
}

/// True if this node's clock is far ahead, and a healthy member has a better
/// one. Entries get the cluster time, so a node with a wrong clock is still a
/// better leader than one that is leaving or cannot write.
bool lead_placement::has_worse_clock() const {
  auto is_better = [this](const peer_node& p) {
    const auto clock = p.heartbeats.clock(roster_.now.steady);
    return can_lead(p) && clock
           && roster_.entry_of(p.node).state == member_state::active
           && !roster_.is_ahead(static_cast<std::uint64_t>(clock->latest));
  };
  return roster_.clock_ahead() && std::ranges::any_of(roster_.peers, is_better);
}

void lead_placement::assess() {
  const auto& replicas = roster_.replicas;
  auto unfit = leaving_ != 0 || roster_.leaving() || replicas.store_full()
               || replicas.writer_silence() >= hanging_ticks
               || replicas.applier_silence() >= stuck_ticks
               || has_worse_clock();
  auto changed = std::exchange(unfit_, unfit) != unfit;
  auto note = [this](member_place who, int hears) {
    if (std::exchange(members_[who].hears, hears) != hears)
      members_[who].since = ticks_;
  };
  note(roster_.place, roster_.hears());
  for (auto& p : roster_.peers) {
    note(p.place, can_lead(p) ? p.last.hears : -1);
    members_[p.place].ready = is_ready(p);
    if (changed)
      p.heartbeats.ask();
  }
}

/// True if `p` must lead although its disk is full, because no peer is fit. A
/// leader cannot remove itself, so the removal of this member would never end.
bool lead_placement::is_last_resort(const peer_node& p) const {
  return roster_.leaving() && p.punctual() && p.last.full
         && roster_.entry_of(p.node).state == member_state::active
         && std::ranges::none_of(roster_.peers, can_lead);
}

contender lead_placement::contender_of(const hosted_replica& x,
                                       const peer_node& p) const {
  const auto& row = p.last.rows[x.group()];
  const auto& of = members_[p.place];
  const auto& group = groups_[x.group()];
  auto since = std::max(of.since, members_[roster_.place].since);
  auto wait = steady_ticks;
  if (p.last.hears != roster_.hears())
    for (const auto& other : roster_.peers)
      wait = std::clamp(members_[other.place].backoff.wait_ticks(), wait,
                        steady_ticks_max);
  return {.rank = roster_.rank(p.place, x.group()),
          .hears = p.last.hears,
          .willing = (can_lead(p) || is_last_resort(p)) && !row.declines
                     && votes(x, p.replicas[x.group()])
                     && p.last.hears >= voter_count(x) / 2
                     && row.raft.leader == x.core.leader_id(),
          .wished = group.wish.node == p.node,
          .current = row.has_read_lease,
          .steady = ticks_ - since >= wait,
          .requested
          = group.wish.node == p.node && ticks_ < group.requested_until,
          .ready = of.ready,
          .proven = of.backoff.elapsed(),
          .away = of.away,
          .webhooks = compare_webhooks(p.profile, roster_.profile)};
}

void lead_placement::place(hosted_replica& x) {
  auto& of = groups_[x.group()];
  // Normally a leader transfers its leadership only after it has applied the
  // first entry of its term. A leader that cannot apply entries does not wait
  // for that. It may never get there, and until then it grants no read leases.
  auto stuck
    = x.quarantined || roster_.replicas.applier_silence() >= stuck_ticks;
  // If the link to the last target has failed, proposals across that link wait
  // for a transfer to another member.
  const auto* target = roster_.peer_of(of.tried);
  if ((of.tried_in == x.core.term() && ticks_ < of.retry && target != nullptr
       && target->heartbeats.alive())
      || (!stuck && !x.core.read_index()))
    return;
  contender self{.rank = roster_.rank(roster_.place, x.group()),
                 .hears = roster_.hears(),
                 .willing = !unfit_ && !declines(x),
                 .wished = of.wish.node == roster_.options.self,
                 .away
                 = far_ticks_ >= far_ticks_min ? distance::far : distance::near,
                 .slow_links = roster_.report.slow_links,
                 .is_new = ticks_ - of.followed_at < new_leader_ticks};
  std::array<contender, cluster_members_max> others;
  for (std::size_t i = 0; i < roster_.peers.size(); ++i)
    others[i] = contender_of(x, roster_.peers[i]);
  auto must_go = leaving_ != 0 || roster_.leaving() || stuck;
  auto heir = choose_successor(self, others, must_go);
  if (!heir || !x.core.transfer(roster_.peers[*heir].replicas[x.group()]))
    return;
  of.tried_in = x.core.term();
  of.tried = roster_.peers[*heir].node;
  of.retry = ticks_ + transfer_retry_ticks;
  roster_.replicas.touch(x);
}

} // namespace jindou::cluster
