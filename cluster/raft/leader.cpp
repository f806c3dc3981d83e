#include "cluster/raft/leader.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/log/record.hpp"
#include "messages/raft/membership.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::raft {

namespace {

/// Appends an entry that the leader creates itself: a no-op, or the bootstrap
/// entry, which lists the voters. The entry gets the timestamp of the previous
/// entry, so that a briefly wrong clock cannot affect the timestamps of later
/// entries.
void append_own(replica& self, entry_kind kind, byte_span body) {
  record::head h;
  h.group = self.cfg().group;
  h.kind = kind;
  h.index = self.log().last() + 1;
  h.term = self.term();
  h.log_time = h.time = self.log_time();
  byte_vector bytes(record::head_bytes + body.size());
  std::copy(body.begin(), body.end(), bytes.begin() + record::head_bytes);
  record::stamp(bytes, h);
  self.append({h.index, h.term, kind, shared_bytes{std::move(bytes)}},
              h.log_time);
}

/// Returns the last index that may be sent to peers. Normally entries are sent
/// while the leader is still writing them. The bootstrap entry, which turns the
/// learners into voters, must be durable first. Otherwise the learners could
/// use it to elect a leader, while this node loses it in a crash and continues
/// as the only voter.
log_index last_to_send(const replica& self) {
  JINDOU_MUTANT_POINT("founding-leaves-early", return self.log().last());
  return self.bootstrap_at() != 0 ? self.bootstrap_at() - 1 : self.log().last();
}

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

/// True if a peer that has the log up to index `match` has nearly caught up:
/// all later entries are in memory and can be sent without waiting for an
/// acknowledgement.
bool near_the_end(const replica& self, log_index match) {
  std::size_t bytes = 0;
  for (auto i = match + 1; i <= self.log().last(); ++i) {
    if (!self.log().holds(i))
      return false;
    bytes += self.log().at(i).bytes.size();
  }
  return bytes <= self.cfg().limits.window_bytes_max;
}

} // namespace

leader::leader(replica& self) : noop_(self.log().last() + 1) {
  for (const auto& x : self.quorum().members())
    if (x.id != self.id())
      peers_.emplace(x.id, peer{progress{noop_}});
  append_own(self, entry_kind::noop, {});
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
  return self.quorum().agrees([&](replica_id id) {
    return id == self.id() || peers_.at(id).silent_ticks < ticks.quorum;
  });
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
  if (self.sole_voter() && self.bootstrap_at() == 0)
    peers_.try_emplace(
      from, peer{.log = progress{self.log().last() + 1}, .learner = true});
  if (auto x = find(from); x != nullptr) {
    x->silent_ticks = 0;
    x->log.on_heartbeat(row.match);
    advance_commit(self);
  }
}

void leader::unreachable(replica_id id) {
  auto x = find(id);
  if (x == nullptr)
    return;
  if (x->learner)
    peers_.erase(id); // A learner can reconnect with a new replica id.
  else
    x->log.probe();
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
  auto index = self.quorum().reached([&](auto id) { return match(self, id); });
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
  auto last = last_to_send(self);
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

// -- bootstrap and leadership transfer ----------------------------------------

bootstrap_result leader::begin_bootstrap(replica& self,
                                         std::vector<member> members) {
  if (!ready(self) || !self.sole_voter() || self.bootstrap_at() != 0)
    return bootstrap_result::not_bootstrap_node;
  membership next{self.log().last() + 1, std::move(members)};
  const auto& all = next.all;
  auto unordered = [](const auto& x, const auto& y) { return x.id >= y.id; };
  if (std::adjacent_find(all.begin(), all.end(), unordered) != all.end()
      || !quorum{next}.is_voter(self.id()))
    return bootstrap_result::wrong_list;
  for (const auto& x : all)
    if (x.id != self.id() && !near_the_end(self, match(self, x.id)))
      return bootstrap_result::learner_behind;
  for (const auto& x : all)
    if (x.id != self.id())
      peers_.at(x.id).learner = false;
  std::erase_if(peers_, [](const auto& x) { return x.second.learner; });
  append_own(self, entry_kind::membership, encode(next));
  return bootstrap_result::begun;
}

bool leader::transfer(const replica& self, replica_id to) {
  if (transfer_ || to == self.id() || !self.quorum().is_voter(to))
    return false;
  transfer_ = lead_transfer{to};
  return true;
}

} // namespace jindou::raft
