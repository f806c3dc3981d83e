#include "cluster/raft/leader.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/peers/member_list.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::raft {

namespace {

/// Sends one append with as many entries from `source` as the send window of
/// the peer allows.
/// Shape: `source(index)` returns a pointer to the entry, or null after the
/// last entry.
template <class Source>
void send_append(replica& self, replica_id id, progress& to, term_t before,
                 Source source) {
  message x{.kind = message::what::append,
            .to = id,
            .index = to.next() - 1,
            .log_term = before,
            .commit = self.commit()};
  auto allowance = to.allowance(self.cfg().limits);
  std::size_t bytes = 0;
  for (auto i = to.next(); bytes < allowance; ++i) {
    const entry* e = source(i);
    if (e == nullptr || (bytes > 0 && bytes + e->bytes.size() > allowance))
      break;
    bytes += e->bytes.size();
    x.entries.push_back(*e);
  }
  to.sent(x.entries.size(), bytes, x.commit);
  self.send(std::move(x));
}

/// True if a peer has nearly caught up: the committed entries that were not
/// sent to it yet are in memory and fit into one send window. Uncommitted
/// entries do not count, because the voters also lack them under load.
bool near_the_end(const replica& self, const progress& of) {
  std::size_t bytes = 0;
  for (auto i = of.next(); i <= self.commit(); ++i) {
    if (!self.log().holds(i))
      return false;
    bytes += self.log().at(i).bytes.size();
  }
  return !of.probing() && bytes <= self.cfg().limits.window_bytes_max;
}

} // namespace

leader::leader(replica& self) : noop_(self.log().last() + 1) {
  for (const auto& x : self.quorum().members())
    if (x.id != self.id())
      peers_.emplace(x.id, peer{progress{noop_}});
  self.append_own(own_record(entry_kind::noop, {}), self.term());
}

bool leader::tick(const replica& self) {
  const auto& ticks = self.cfg().ticks;
  for (auto& [id, x] : peers_)
    x.silent_ticks = std::min(x.silent_ticks + 1, ticks.quorum);
  if (transfer_ && ++transfer_->ticks >= ticks.transfer) {
    if (transfer_->timeout_now_sent)
      // The leadership transfer has timed out, so step down. The target may
      // still receive `timeout_now`, and could then win an election at once,
      // without the usual delay that protects this leader's lease.
      return false;
    transfer_.reset();
  }
  // A leader with a hanging disk must step down by itself. Heartbeats do not
  // wait for the disk, so the followers would not notice the problem.
  if (self.disk_hangs() && !self.sole_voter())
    return false;
  return self.quorum().agrees([&](auto id) { return responds(self, id); });
}

bool leader::responds(const replica& self, replica_id id) const {
  return id == self.id()
         || peers_.at(id).silent_ticks < self.cfg().ticks.quorum;
}

// -- input from peers ---------------------------------------------------------

void leader::on_answer(replica& self, const message& x) {
  auto from = find(x.from);
  if (from == nullptr || x.index > self.log().last())
    return;
  from->silent_ticks = 0;
  if (x.kind == message::what::append_ok) {
    from->log.accepted(x.index);
    advance_commit(self);
  } else {
    auto guess = self.log().last_possible_match(x.hint, x.log_term);
    from->log.rejected(x.index, std::max(guess, x.commit));
  }
}

void leader::on_heartbeat(replica& self, replica_id from,
                          const heartbeat_row& row) {
  if (row.leader != self.id() || row.match > self.log().last())
    // A peer that does not follow this leader does not count as responding.
    return;
  if (auto x = find(from); x != nullptr) {
    x->silent_ticks = 0;
    x->log.on_heartbeat(row.match);
    advance_commit(self);
  }
}

void leader::unreachable(replica_id id) {
  if (auto x = find(id); x != nullptr)
    x->log.probe();
}

void leader::caught_up(const replica& self, replica_id id, log_index applied) {
  // The logs are known to be equal only up to the own commit index. Beyond it,
  // the peer may have applied the entries of a later leader.
  auto equal = std::min(applied, self.commit());
  JINDOU_MUTANT_POINT("caught-up-beyond-commit", equal = applied);
  if (auto x = find(id); x != nullptr && applied <= self.log().last())
    x->log.accepted(equal);
}

leader::peer* leader::find(replica_id id) {
  auto i = peers_.find(id);
  return i == peers_.end() ? nullptr : &i->second;
}

// -- committing ---------------------------------------------------------------

log_index leader::match(const replica& self, replica_id id) const {
  if (id == self.id()) {
    JINDOU_MUTANT_POINT("self-before-fsync", return self.log().last());
    return self.log().durable();
  }
  auto i = peers_.find(id);
  return i == peers_.end() ? 0 : i->second.log.match();
}

void leader::advance_commit(replica& self) const {
  auto match_of = [&](replica_id id) { return match(self, id); };
  auto index = self.quorum().reached(match_of);
  JINDOU_MUTANT_POINT("learner-counted", {
    auto all = self.quorum().members();
    for (auto& x : all)
      x.role = member_role::voter;
    index = quorum{{0, all}}.reached(match_of);
  });
  JINDOU_MUTANT_POINT("removed-leader-counts", {
    if (!self.quorum().contains(self.id()))
      index = quorum{self.applied_members()}.reached(match_of);
  });
  JINDOU_MUTANT_POINT("old-term-counted", self.commit_to(index));
  // Entries of earlier terms are committed only together with an entry of the
  // current term.
  if (index >= noop_)
    self.commit_to(index);
}

// -- sending ------------------------------------------------------------------

void leader::replicate(replica& self, const std::set<replica_id>& blocked) {
  for (auto& [id, x] : peers_)
    for (auto more = !blocked.contains(id); more;)
      more = send_next(self, id, x);
  if (transfer_ && !transfer_->timeout_now_sent
      && match(self, transfer_->to) == self.log().last()) {
    transfer_->timeout_now_sent = true;
    self.send({.kind = message::what::timeout_now, .to = transfer_->to});
  }
}

/// Sends the next append to a peer, or requests the entries for it from the
/// store. Returns true if an append was sent.
bool leader::send_next(replica& self, replica_id id, peer& to) {
  auto next = to.log.next();
  auto last = self.log().last();
  auto bytes = next <= last ? to.log.allowance(self.cfg().limits) : 0;
  if (to.fetching != 0 || (bytes == 0 && !to.log.due(self.commit())))
    return false;
  if (next <= self.log().snapshot_index())
    // The log no longer has this entry. The peer needs a snapshot.
    return false;
  auto before = self.log().term_at(next - 1);
  if (before == unknown_term || (bytes > 0 && !self.log().holds(next))) {
    to.fetching = next;
    self.fetch({id, next, self.applied_index(), bytes});
    return false;
  }
  send_append(self, id, to.log, before, [&](log_index i) {
    return i <= last ? &self.log().at(i) : nullptr;
  });
  return true;
}

void leader::fetched(replica& self, replica_id to, term_t before,
                     std::span<const entry> entries) {
  auto x = find(to);
  if (x == nullptr || (!entries.empty() && entries[0].index != x->fetching))
    return; // Ignore entries that were requested in an earlier term.
  auto first = std::exchange(x->fetching, 0);
  if (entries.empty() || first != x->log.next())
    return; // `replicate` will request the entries that are needed now.
  JINDOU_ASSERT(entries.back().index <= self.applied_index());
  JINDOU_MUTANT_POINT("unknown-term-is-first",
                      before = self.log().term_at(first - 1));
  send_append(self, to, x->log, before, [&](log_index i) {
    return i - first < entries.size() ? &entries[i - first] : nullptr;
  });
}

// -- membership changes and leadership transfer -------------------------------

bool leader::can_change(const replica& self) const {
  // An earlier leader may have left an uncommitted change on other replicas.
  // Its majorities need not overlap with those of a new change. After an entry
  // of this term is committed, those replicas can no longer be elected.
  auto own_entry_committed = ready(self);
  JINDOU_MUTANT_POINT("change-before-noop", own_entry_committed = true);
  auto none_pending = self.quorum().at() <= self.commit();
  JINDOU_MUTANT_POINT("two-changes", none_pending = true);
  return own_entry_committed && none_pending && !transferring();
}

/// Returns the members after the change `x`, or nothing if `x` is not allowed.
std::optional<std::vector<member>>
leader::changed(const replica& self, const member_change& x) const {
  auto all = self.quorum().members();
  auto listed = std::ranges::find(all, x.id, &member::id);
  if (x.kind == member_change::what::add_learner) {
    if (x.id == 0 || listed != all.end() || all.size() >= cluster_members_max
        || std::ranges::count(all, x.node, &member::node) > 0)
      return {};
    all.push_back({x.id, x.node, member_role::learner});
    return all;
  }
  auto is_leader = x.id == self.id();
  JINDOU_MUTANT_POINT("removed-leader-counts", is_leader = false);
  if (listed == all.end() || is_leader)
    return {};
  if (x.kind == member_change::what::remove)
    all.erase(listed);
  else if (listed->role == member_role::learner && responds(self, x.id)
           && near_the_end(self, peers_.at(x.id).log))
    listed->role = member_role::voter;
  else
    return {};
  return all;
}

bool leader::change(replica& self, const member_change& x) {
  auto next = can_change(self) ? changed(self, x) : std::nullopt;
  // A change takes effect at once. If no majority of the new voters responds,
  // it would stop the group and could not be undone.
  auto responding = [&](replica_id id) { return responds(self, id); };
  if (!next || !quorum{{0, *next}}.agrees(responding))
    return false;
  if (x.kind == member_change::what::add_learner)
    peers_.emplace(x.id, peer{progress{self.log().last() + 1}});
  else if (x.kind == member_change::what::remove)
    peers_.erase(x.id);
  self.append_members(std::move(*next), self.term());
  // With one voter less, earlier entries may already have a majority.
  advance_commit(self);
  return true;
}

bool leader::transfer(const replica& self, replica_id to) {
  if (transfer_ || to == self.id() || !self.quorum().is_voter(to))
    return false;
  transfer_ = lead_transfer{to};
  return true;
}

} // namespace jindou::raft
