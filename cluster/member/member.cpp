#include "cluster/member/member.hpp"

#include "cluster/member/bootstrap.hpp"
#include "cluster/member/lead_choice.hpp"
#include "cluster/snapshot.hpp"
#include "messages/basics/assert.hpp"

#include <algorithm>

namespace jindou::cluster {

namespace {

/// Returns the id of the peer's replica in the group of `x`, as given in the
/// handshake. Returns 0 if the id is missing or cannot belong to that peer.
raft::replica_id replica_in_handshake(const hosted_replica& x,
                                      const peer::link_state& link) {
  auto id = x.group() < link.replicas.size() ? link.replicas[x.group()] : 0;
  const auto& self = x.core.shared();
  // The store keeps ids as signed numbers.
  if (id == self.id() || id > INT64_MAX)
    return 0;
  auto listed
    = std::ranges::count(self.quorum().members(), raft::member{id, link.node});
  return listed > 0 || self.quorum().members().size() < 2 ? id : 0;
}

} // namespace

member::member(replica_set& replicas, const member_options& options,
               std::vector<restored_group> groups)
    : roster_(replicas, options),
      readiness_(options.groups),
      proposals_(roster_),
      views_(roster_, readiness_),
      catch_up_(roster_),
      leads_(roster_, catch_up_),
      groups_(options.groups, {{roster_.size(), roster_.place}}) {
  options.cache_validity->serve(false);
  replicas.observe(*this);
  for (auto& x : groups) {
    JINDOU_ASSERT(x.state.group < options.groups);
    proposals_.restore(x);
    auto ticks = timeouts_of_rank(roster_.rank(roster_.place, x.state.group));
    replicas.add(std::move(x), ticks, options.seed);
  }
}

void member::abandon() {
  proposals_.expire(INT64_MAX);
  views_.expire(INT64_MAX, errc::stopping);
  leads_.abandon();
}

/// True if `x` takes part in Raft. A quarantined replica does so only while it
/// hands over its leadership.
bool member::takes_part(const hosted_replica& x) const {
  return !x.quarantined
         || (x.core.leads()
             && groups_[x.group()].quarantined_ticks
                  < raft::timeouts{}.transfer);
}

// -- input from peers ---------------------------------------------------------

void member::link(const peer::link_state& state) {
  auto p = roster_.peer_of(state.node);
  if (p == nullptr)
    return;
  for (auto x : roster_.replicas.all())
    // Flow control may allow sending to the peer again, so let every replica
    // try to send.
    roster_.replicas.touch(*x);
  if (!p->stream.update(state))
    return;
  p->heartbeats.restart();
  p->blamed = false;
  for (auto x : roster_.replicas.all()) {
    auto& row = p->last.rows[x->group()];
    row.raft.leader = 0;
    row.ready = false;
    auto& id = p->replicas[x->group()];
    x->core.unreachable(id);
    if (state.up)
      id = replica_in_handshake(*x, state);
  }
}

void member::receive(const peer::batch& what) {
  auto from = roster_.peer_of(what.node);
  if (from == nullptr || !from->stream.link().up
      || from->stream.link().epoch != what.epoch)
    return;
  auto has_entries = false;
  for (const auto& x : what.records) {
    from->stream.read(x);
    has_entries = has_entries || x.lane != peer::lane::control;
    auto kind = static_cast<raft_record>(x.kind);
    if (kind == raft_record::proposals)
      proposals_.receive(*from, x.body);
    if ((kind == raft_record::heartbeat && !on_heartbeat(*from, x.body.span()))
        || (kind == raft_record::messages
            && !on_messages(*from, x.body.span())))
      roster_.blame(*from);
  }
  if (has_entries && what.credit)
    new_credit_.push_back(what.credit);
}

bool member::on_messages(const peer_node& from, byte_span bytes) {
  auto sound = true;
  for (le_reader in{bytes}; in.left() > 0;) {
    group_message item;
    if (!decode(in, item) || item.group >= groups_.size())
      return false;
    auto x = roster_.replicas.find(item.group);
    if (x == nullptr || !takes_part(*x) || from.replicas[item.group] == 0)
      continue;
    item.message.from = from.replicas[item.group];
    item.message.to = x->core.shared().id();
    if (x->core.plausible(item.message))
      x->core.step(std::move(item.message));
    else
      sound = false;
    roster_.replicas.touch(*x);
  }
  return sound;
}

bool member::on_heartbeat(peer_node& from, byte_span bytes) {
  if (!decode(bytes, scratch_) || scratch_.rows.size() != groups_.size()
      || !from.heartbeats.take(scratch_))
    return false;
  std::swap(from.last, scratch_);
  from.stream.confirmed(from.last);
  auto sound = true;
  for (auto x : roster_.replicas.all())
    sound = on_row(from, *x) && sound;
  views_.heard(from);
  leads_.heard(from);
  return sound;
}

/// Passes the state that a peer's heartbeat reports for one Raft group (a row)
/// to the local replica `x`. Returns false if the row is invalid. An invalid or
/// ignored row is cleared, so that no other component uses it.
bool member::on_row(peer_node& from, hosted_replica& x) {
  auto& row = from.last.rows[x.group()];
  auto id = from.replicas[x.group()];
  auto counts = id != 0 && row.raft.term != 0 && takes_part(x);
  if (!counts || !x.core.plausible(id, row.raft)
      || (row.ready && row.raft.leader != id)) {
    row = {};
    return !counts;
  }
  x.core.heard(id, row.raft);
  roster_.replicas.touch(x);
  if (row.ready && row.raft.term == x.core.term())
    proposals_.heard(x, from);
  compare(from.place, {x.group(), row.applied, row.digest_index, row.digest});
  return true;
}

// -- digests ------------------------------------------------------------------

void member::applied(const applied_to& what) {
  if (what.digest_index != 0)
    groups_[what.group].digested = what;
  compare(roster_.place, what);
}

void member::compare(member_place who, const applied_to& what) {
  auto index = what.digest_index;
  if (index == 0)
    return;
  auto found = groups_[what.group].digests.note(who, index, what.digest);
  auto& alarms = roster_.replicas.out().alarms;
  if (found.differs) {
    ++roster_.total.digests_differing;
    alarms.push_back({host_alarm::what::digest_differs, what.group,
                      roster_.options.members[*found.differs], index});
  }
  if (auto& x = *roster_.replicas.find(what.group);
      found.odd && !x.quarantined) {
    roster_.replicas.quarantine(x);
    alarms.push_back({host_alarm::what::digest_odd, what.group, 0, index});
  }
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
}

void member::begin_flush(moment now) {
  roster_.now = now;
  for (auto& p : roster_.peers)
    p.heartbeats.date(now);
  if (!ticked_)
    return;
  proposals_.expire(now.steady);
  views_.expire(now.steady, errc::unavailable);
  bootstrap_groups(roster_, catch_up_);
}

void member::end_flush() {
  proposals_.route();
  catch_up_.deliver();
  leads_.settle();
  views_.settle();
  // Collect the output of the replicas. A different group goes first each time,
  // so that none starves when flow control allows only a little data.
  roster_.replicas.pump(roster_.round);
  catch_up_.read();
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
       .sole_voter = x->core.shared().sole_voter(),
       .has_leader = x->core.leader_id() != 0
                     || std::ranges::any_of(roster_.peers, follows),
       .has_read_lease = views_.has_read_lease(g) && !spared,
       .commit = leader != nullptr ? leader->last.rows[g].raft.commit
                                   : x->core.shared().commit(),
       .applied = x->core.applied_index()},
      now);
  }
  readiness_.judge(now);
  auto& waits = roster_.options.needs_witnesses;
  waits = waits && roster_.hears() < roster_.size() / 2;
  roster_.options.cache_validity->serve(readiness_.serves() && !waits);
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
    // a majority. Proposals are rejected then, but a new leader must still
    // commit its no-op entry.
    auto spared = p.last.full && !roster_.out_of_space(x);
    x.core.credit(p.replicas[x.group()], p.stream.open(peer::lane::append)
                                           && !spared && takes_part(x));
  }
}

void member::after_take(hosted_replica& x, const raft::output& got) {
  auto& of = groups_[x.group()];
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
  to.heartbeats.send(scratch_, roster_.now.steady);
  to.stream.send(scratch_);
}

raft_snapshot member::snapshot() const {
  auto res = snapshot_of(roster_);
  for (auto& x : res.groups) {
    x.has_read_lease = views_.has_read_lease(x.id);
    x.waiting = proposals_.waiting(x.id);
  }
  res.not_ready = roster_.options.needs_witnesses
                    ? "a new cluster waits for a majority of its members"
                    : readiness_.not_ready();
  return res;
}

} // namespace jindou::cluster
