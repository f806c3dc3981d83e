#include "cluster/member/member.hpp"

#include "cluster/member/changes/bootstrap.hpp"
#include "cluster/member/changes/group_keeper.hpp"
#include "cluster/member/changes/served_level.hpp"
#include "cluster/member/lead_choice.hpp"
#include "cluster/member/slow/slow_members.hpp"
#include "cluster/snapshot.hpp"
#include "messages/basics/assert.hpp"

#include <algorithm>

namespace jindou::cluster {

member::member(replica_set& replicas, const member_options& options,
               std::vector<restored_group> groups)
    : roster_(replicas, options),
      readiness_(options.groups),
      proposals_(roster_),
      views_(roster_, readiness_),
      catch_up_(roster_),
      leads_(roster_, catch_up_),
      list_(roster_, proposals_, views_),
      sender_(roster_),
      receiver_(roster_),
      groups_(options.groups, {digest_table{roster_.place}}) {
  options.cache_validity->serve(false);
  options.cache_validity->set_upgraded(false);
  replicas.observe(*this);
  for (auto& x : groups)
    add_replica(std::move(x));
  learn_target(std::max(options.target_level, options.list
                                                ? second_feature_level
                                                : first_feature_level));
  for (const auto* x : replicas.all())
    learn_target(x->level);
  if (const auto& own = roster_.entry_of(options.self);
      own.runs_on(options.data_uuid))
    proposals_.require_boot_above(own.boot_above);
}

void member::add_replica(restored_group from) {
  auto group = from.state.group;
  JINDOU_ASSERT(group < groups_.size());
  proposals_.restore(from);
  roster_.replicas.add(std::move(from),
                       timeouts_of_rank(roster_.rank(roster_.place, group)),
                       roster_.options.seed);
}

void member::installed(group_id group, const result<raft::restored>& got) {
  if (got) {
    sender_.close(group);
    add_replica({*got, {}});
    groups_[group] = {digest_table{roster_.place}};
    views_.forget(group, roster_.place);
    for (auto& p : roster_.peers)
      accept_replicas(p);
    status_due_ = true;
  }
  receiver_.on_installed(group, got ? errc::none : got.error());
}

void member::abandon() {
  proposals_.expire(INT64_MAX);
  views_.expire(INT64_MAX, errc::stopping);
  leads_.abandon();
  list_.abandon();
}

/// True if `x` takes part in Raft. A quarantined replica does so only while it
/// hands over its leadership.
bool member::takes_part(const hosted_replica& x) const {
  if (x.frozen)
    return false;
  return !x.quarantined
         || (x.core.leads()
             && groups_[x.group()].quarantined_ticks
                  < raft::timeouts{}.transfer);
}

// -- ticks and flushes --------------------------------------------------------

void member::tick() {
  ticked_ = true;
  ++ticks_;
  for (auto x : roster_.replicas.all()) {
    if (!takes_part(*x))
      continue;
    x->core.tick();
    groups_[x->group()].quarantined_ticks += x->quarantined ? 1 : 0;
  }
  for (auto& p : roster_.peers) {
    p.heartbeats.tick();
    if (ticks_ % 2 == 0)
      p.heartbeats.schedule();
  }
  proposals_.tick();
  catch_up_.tick();
  leads_.tick();
  sender_.tick();
  // Most changes of the status are not urgent.
  status_due_ = status_due_ || ticks_ % 4 == 0;
}

void member::begin_flush(moment now) {
  roster_.now = now;
  for (auto& p : roster_.peers)
    p.heartbeats.date(now);
  roster_.compare_clocks();
  if (std::exchange(status_due_, false))
    for (auto& p : roster_.peers)
      send_status(p);
  if (!ticked_)
    return;
  measure_paces(roster_);
  proposals_.expire(now.steady);
  views_.expire(now.steady, errc::unavailable);
  learn_target(bootstrap_groups(roster_));
  receiver_.tick();
}

void member::end_flush() {
  list_.settle([this] { return snapshot(); });
  proposals_.route();
  catch_up_.deliver();
  if (ticked_)
    keep_groups(roster_, views_);
  leads_.settle();
  views_.settle();
  // Collect the output of the replicas. A different group goes first each time,
  // so that none starves when flow control allows only a little data.
  roster_.replicas.pump(roster_.round);
  catch_up_.read();
  receiver_.settle();
  // The snapshot that replaces a quarantined replica can be older than it. Open
  // read barriers rely on what that replica has applied, so they must fail.
  auto is_replaced
    = [](const hosted_replica* x) { return x->quarantined && x->frozen; };
  if (std::ranges::any_of(roster_.replicas.all(), is_replaced))
    views_.expire(INT64_MAX, errc::unavailable);
  for (auto& p : roster_.peers) {
    if (p.stream.link().up && (p.heartbeats.due() || p.stream.owes_receipt()))
      send_heartbeat(p);
    p.stream.seal(roster_.replicas.out().send);
  }
  ++roster_.round;
  return_credit();
  if (std::exchange(ticked_, false))
    judge();
}

/// Lets the peers send more data, by reporting received batches as processed
/// once their entries are on disk. A slow disk or a slow applier therefore
/// slows down the peers. The report must not wait for the entries to be
/// committed, because flow control would then block the message that carries
/// the commit index.
void member::return_credit() {
  const auto& replicas = roster_.replicas;
  for (auto& x : new_credit_)
    credit_.emplace_back(replicas.queue().jobs_added(), std::move(x));
  new_credit_.clear();
  const auto& max = replicas.limits();
  if (!replicas.has_capacity(max.unapplied_entries_max / 2,
                             max.unapplied_bytes_max / 2)
      && std::ranges::any_of(replicas.all(), &hosted_replica::applying))
    return;
  while (!credit_.empty()
         && credit_.front().first <= replicas.queue().jobs_durable())
    credit_.pop_front();
}

void member::judge() {
  auto now = roster_.now.steady;
  for (group_id g = 0; g < groups_.size(); ++g) {
    auto x = roster_.replicas.find(g);
    if (x == nullptr || x->quarantined) {
      readiness_.note(g, {.quarantined = true}, now);
      continue;
    }
    auto leader = roster_.ready_leader(*x);
    auto follows = [g](const peer_node& p) {
      return p.heartbeats.alive() && p.last.rows[g].raft.leader != 0;
    };
    // If this node's disk is full but a majority has space, this node gets no
    // entries and accepts no SENDs, while other nodes do. Treat the node as
    // having no read lease, so that it reports "not ready".
    auto spared = roster_.replicas.store_full() && !roster_.out_of_space(*x)
                  && !x->core.shared().sole_voter();
    readiness_.note(
      g,
      {.learner = is_learner(*x),
       .copying = receiver_.copying(g),
       .sole_voter = x->core.shared().sole_voter(),
       .has_leader = x->core.leader_id() != 0
                     || std::ranges::any_of(roster_.peers, follows),
       .has_read_lease
       = views_.has_read_lease(g) && !spared && x->level >= oldest_served_level,
       .commit = leader != nullptr ? leader->last.rows[g].raft.commit
                                   : x->core.shared().commit(),
       .applied = x->core.applied_index()},
      now);
  }
  readiness_.judge(now);
  note_upgrade(roster_);
  roster_.options.cache_validity->serve(readiness_.serves()
                                        && !roster_.leaving() && !removed_);
}

// -- output to peers ----------------------------------------------------------

void member::before_take(hosted_replica& x) {
  if (!x.core.leads())
    return;
  for (const auto& m : x.core.shared().quorum().members())
    if (m.id != x.core.leader_id() && roster_.peer_of(x, m.id) == nullptr)
      // Send nothing to this replica. No peer has reported its id in a
      // handshake yet.
      x.core.credit(m.id, false);
  for (const auto& p : roster_.peers) {
    // Send no entries to a peer with a full disk, so that it keeps its reserved
    // disk space for storing votes. The exception is a peer that is needed for
    // a majority. It then gets only essential proposals, and the no-op entry of
    // a new leader.
    auto spared = p.last.full && !roster_.out_of_space(x);
    x.core.credit(p.replicas[x.group()], p.stream.open(peer::lane::append)
                                           && !spared && takes_part(x));
  }
}

void member::after_take(hosted_replica& x, raft::output& got) {
  auto& of = groups_[x.group()];
  for (auto& job : got.persist) {
    const auto& list = roster_.list;
    if (list && !job.append.empty() && of.stored_list != list->version) {
      job.member_list = shared_bytes{encode(*list)};
      of.stored_list = list->version;
    }
  }
  for (const auto& m : got.send) {
    // Skip a repeated `append_ok`, such as the response to an append that only
    // carried a commit index. If the first one was lost, heartbeats repeat it.
    std::pair now{m.term, m.index};
    if (m.kind == raft::message::what::append_ok
        && std::exchange(of.acknowledged, now) == now)
      continue;
    if (auto to = roster_.peer_of(x, m.to); to != nullptr)
      to->stream.send(x.group(), m);
  }
  for (const auto& need : got.fetch)
    catch_up_.need(x, need);
  if (x.core.leader_id() != 0 && of.led_in != x.core.term()
      && std::exchange(of.led_in, x.core.term()) != 0)
    ++roster_.total.leader_changes;
}

bool member::on_apply_request(hosted_replica& x, apply_order& request) {
  if (!x.quarantined)
    proposals_.committed(request);
  return !x.quarantined;
}

void member::send_heartbeat(peer_node& to) {
  scratch_.number = roster_.round;
  scratch_.wall = roster_.now.wall;
  scratch_.hears = roster_.hears();
  scratch_.unfit = leads_.unfit();
  scratch_.full = roster_.replicas.store_full();
  scratch_.rows.assign(groups_.size(), {});
  for (auto x : roster_.replicas.all()) {
    if (!takes_part(*x))
      continue;
    auto& row = scratch_.rows[x->group()];
    row.raft = x->core.heartbeat();
    row.applied = x->core.applied_index();
    row.digest_index = groups_[x->group()].digested.digest_index;
    row.digest = groups_[x->group()].digested.digest;
    row.ready = !x->quarantined && x->core.read_index();
    row.taken = row.ready ? proposals_.taken(*x, to.node) : 0;
    views_.fill(*x, to, row);
    leads_.fill(*x, row);
  }
  report_pace(roster_, to);
  to.heartbeats.send(scratch_, roster_.now.steady);
  to.stream.send(scratch_);
}

raft_snapshot member::snapshot() const {
  auto res = snapshot_of(roster_, receiver_.progress());
  for (auto& x : res.groups) {
    x.has_read_lease = views_.has_read_lease(x.id);
    x.waiting = proposals_.waiting(x.id);
  }
  explain_members(roster_, res);
  res.profile = roster_.profile;
  for (auto& x : res.members) {
    auto p
      = std::ranges::find(roster_.peers, x.listed.node(), &peer_node::node);
    x.profile = p == roster_.peers.end() ? roster_.profile : p->profile;
  }
  res.not_ready = bootstrap_obstacle(roster_);
  if (res.not_ready.empty())
    res.not_ready = old_level_obstacle(roster_);
  if (roster_.leaving() || removed_)
    res.not_ready = "this node is being removed from the cluster";
  if (res.not_ready.empty())
    res.not_ready = readiness_.not_ready();
  return res;
}

} // namespace jindou::cluster
