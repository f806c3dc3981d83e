#include "cluster/raft/core.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/log/entries/record.hpp"

#include <utility>

namespace jindou::raft {

namespace {

/// True if another replica can be the leader of `term`, which is the term of
/// `x` or a later one. While `x` is the sole voter, no other replica can be
/// elected, because the previous and the next membership also need its vote.
bool may_have_leader(const core& x, term_t term) {
  return !x.shared().sole_voter() && !(x.leads() && term == x.term());
}

/// True if the vote delay keeps a replica from helping to elect a leader.
bool promised(const election_timer& timer) {
  JINDOU_MUTANT_POINT("no-promise", return false);
  return timer.promised();
}

} // namespace

core::core(const config& cfg, const restored& from, std::vector<entry> tail)
    : self_(cfg, from, std::move(tail)), timer_(cfg) {
  // nop
}

// -- inputs from this node ----------------------------------------------------

void core::tick() {
  self_.tick();
  timer_.tick();
  if (auto lead = std::get_if<leader>(&role_)) {
    if (!lead->tick(self_))
      step_down();
  } else if (self_.sole_voter()) {
    if (std::holds_alternative<follower>(role_))
      campaign(ballot::vote); // nobody else could win: nothing to wait for
  } else if (timer_.expired()) {
    leader_ = 0;
    campaign(ballot::pre_vote);
  }
}

refused core::admits(term_t expected, std::size_t bytes) const {
  auto lead = std::get_if<leader>(&role_);
  if (lead == nullptr)
    return refused::not_leader;
  if (expected != term())
    return refused::stale_term;
  auto ready = lead->ready(self_);
  JINDOU_MUTANT_POINT("propose-before-ready", ready = true);
  if (!ready || lead->transferring())
    return refused::not_ready;
  auto held = self_.log().unapplied_bytes();
  if (held > 0 && held + bytes > self_.cfg().limits.unapplied_bytes_max)
    return refused::too_much;
  return refused::no;
}

proposed core::propose(term_t expected, std::span<shared_bytes> commands) {
  JINDOU_ASSERT(!commands.empty());
  std::size_t bytes = 0;
  for (const auto& x : commands)
    bytes += x.size();
  if (auto why = admits(expected, bytes); why != refused::no)
    return {why};
  auto first = last() + 1;
  for (auto& x : commands) {
    auto h = record::peek(x.span());
    JINDOU_ASSERT(h.group == self_.cfg().group);
    JINDOU_ASSERT(h.term == term() && h.index == last() + 1);
    JINDOU_ASSERT(h.log_time >= self_.log_time());
    self_.append({h.index, h.term, h.kind, std::move(x)}, h.log_time);
  }
  return {refused::no, first, last()};
}

void core::persisted(std::uint64_t job) {
  self_.persisted(job);
  if (auto lead = std::get_if<leader>(&role_))
    lead->advance_commit(self_);
  else
    tally();
}

void core::applied(log_index index, log_index trimmed) {
  auto lead = std::get_if<leader>(&role_);
  auto waited = lead != nullptr && !lead->ready(self_);
  self_.applied(index, trimmed);
  if (waited && lead->ready(self_))
    self_.announce(event::what::ready);
}

void core::fetched(replica_id to, term_t before,
                   std::span<const entry> entries) {
  if (blocked_.contains(to))
    entries = {}; // they are read again when there is credit
  if (auto lead = std::get_if<leader>(&role_))
    lead->fetched(self_, to, before, entries);
}

void core::bootstrap(std::vector<member> voters,
                     std::vector<byte_vector> records) {
  JINDOU_ASSERT(last() == 1 && self_.quorum().members().empty());
  // Term 1 has no leader, so no other entries have this term.
  self_.append_members(std::move(voters), 1);
  JINDOU_ASSERT(self_.quorum().is_voter(self_.id()));
  for (auto& x : records)
    self_.append_own(std::move(x), 1);
  campaign(ballot::transfer); // No read lease exists that voters must wait for.
}

bool core::can_change() const {
  auto lead = std::get_if<leader>(&role_);
  return lead != nullptr && lead->can_change(self_);
}

bool core::change(const member_change& x) {
  auto lead = std::get_if<leader>(&role_);
  return lead != nullptr && lead->change(self_, x);
}

void core::caught_up(replica_id peer, log_index applied) {
  if (auto lead = std::get_if<leader>(&role_))
    lead->caught_up(self_, peer, applied);
}

bool core::learn_commit(log_index index, term_t term) {
  if (index <= self_.commit())
    return true;
  JINDOU_MUTANT_POINT("snapshot-over-matching-log", return false);
  if (index > last() || self_.log().term_at(index) != term)
    return false;
  self_.commit_to(index);
  return true;
}

void core::retime(const timeouts& ticks) {
  JINDOU_ASSERT(ticks.promise <= ticks.election_min);
  JINDOU_ASSERT(ticks.election_min <= ticks.election_max);
  self_.retime(ticks);
}

bool core::transfer(replica_id to) {
  auto lead = std::get_if<leader>(&role_);
  return lead != nullptr && lead->transfer(self_, to);
}

// -- inputs from other replicas -----------------------------------------------

bool core::plausible(const message& x) const {
  using what = message::what;
  if (x.term < term()
      || (x.kind != what::append && x.kind != what::timeout_now))
    return true;
  if (!may_have_leader(*this, x.term))
    return false;
  if (x.kind != what::append)
    return true;
  auto following = x.term == term() ? std::get_if<follower>(&role_) : nullptr;
  return (following != nullptr ? *following : follower{}).can_take(self_, x);
}

bool core::plausible(replica_id from, const heartbeat_row& row) const {
  return row.leader != from || row.term < term()
         || may_have_leader(*this, row.term);
}

void core::step(message x) {
  using what = message::what;
  JINDOU_ASSERT(x.to == self_.id() && x.from != x.to);
  auto canvasses = x.kind == what::pre_vote || x.kind == what::vote;
  auto keeps_leader = !x.transfer && (leads() || promised(timer_));
  if (canvasses && (self_.sole_voter() || keeps_leader))
    return;
  // These two name a term that has not begun.
  if (x.kind == what::pre_vote || (x.kind == what::pre_voted && x.granted))
    return dispatch(std::move(x));
  auto appends = x.kind == what::append;
  JINDOU_MUTANT_POINT("old-append-taken", {
    if (appends && x.term < term() && leader_ != x.to)
      x.term = term();
  });
  if (enter_term(x.from, x.term, appends || x.transfer))
    dispatch(std::move(x));
  else if (appends) // tells a leader that its term is over
    self_.send({.kind = what::append_no, .to = x.from});
}

void core::dispatch(message x) {
  switch (x.kind) {
  case message::what::append: {
    auto& following = follow(x.from);
    return following.on_append(self_, std::move(x));
  }
  case message::what::append_ok:
  case message::what::append_no:
    if (auto lead = std::get_if<leader>(&role_))
      lead->on_answer(self_, x);
    return;
  case message::what::pre_vote:
    return answer_pre_vote(self_, x);
  case message::what::vote:
    if (answer_vote(self_, x))
      timer_.restart(self_.cfg().ticks);
    return;
  case message::what::pre_voted:
  case message::what::voted:
    if (auto asking = std::get_if<candidate>(&role_))
      asking->count(self_, x);
    return tally();
  case message::what::timeout_now:
    return campaign(ballot::transfer);
  }
}

void core::heard(replica_id from, const heartbeat_row& row) {
  JINDOU_ASSERT(from != 0 && from != self_.id());
  auto leads = row.leader == from;
  if (!enter_term(from, row.term, leads))
    return;
  if (leads)
    follow(from).on_heartbeat(self_, row.commit);
  else if (auto lead = std::get_if<leader>(&role_))
    lead->on_heartbeat(self_, from, row);
}

void core::forget_leader(replica_id peer) {
  JINDOU_ASSERT(peer != self_.id());
  if (leader_ == peer)
    leader_ = 0;
}

void core::unreachable(replica_id peer) {
  if (auto lead = std::get_if<leader>(&role_))
    lead->unreachable(peer);
}

void core::credit(replica_id peer, bool open) {
  if (open)
    blocked_.erase(peer);
  else
    blocked_.insert(peer);
}

// -- terms and roles ----------------------------------------------------------

/// Returns whether `term` is the own one afterwards. Who has promised moves on
/// only at a leader's word, which is `binding`. A leader always does, or a
/// member that is stuck on a later term could never come back. The term of a
/// removed replica is no reason to step down.
bool core::enter_term(replica_id from, term_t term, bool binding) {
  auto yields = leads() ? self_.quorum().contains(from) : !promised(timer_);
  if (term > self_.term() && (binding || yields)) {
    step_down();
    self_.adopt({term, 0});
  }
  return term == self_.term();
}

/// The leader of this term has spoken.
follower& core::follow(replica_id id) {
  JINDOU_ASSERT(leader_ != self_.id()); // there is only one
  if (!std::holds_alternative<follower>(role_))
    step_down();
  if (std::exchange(leader_, id) != id)
    self_.announce(event::what::leader_known);
  timer_.promise(self_.cfg().ticks);
  return std::get<follower>(role_);
}

void core::step_down() {
  if (std::exchange(leader_, 0) == self_.id()) {
    self_.announce(event::what::lost);
    timer_.restart(self_.cfg().ticks);
  }
  JINDOU_MUTANT_POINT("vote-cleared", self_.adopt({term(), 0}));
  JINDOU_MUTANT_POINT("match-kept", {
    if (std::holds_alternative<follower>(role_))
      return;
  });
  role_ = follower{};
}

void core::campaign(ballot kind) {
  if (!self_.quorum().is_voter(self_.id()) || self_.disk_hangs())
    return;
  leader_ = 0;
  timer_.restart(self_.cfg().ticks);
  role_.emplace<candidate>(self_, kind);
}

/// Lets a candidate that has won go on.
void core::tally() {
  auto asking = std::get_if<candidate>(&role_);
  if (asking == nullptr || !asking->won(self_))
    return;
  if (asking->pre_voting())
    return campaign(ballot::vote);
  leader_ = self_.id();
  self_.announce(event::what::leading);
  role_.emplace<leader>(self_);
}

// -- output and observation ---------------------------------------------------

output core::take() {
  if (auto lead = std::get_if<leader>(&role_))
    lead->replicate(self_, blocked_);
  return self_.take();
}

heartbeat_row core::heartbeat() const {
  heartbeat_row res{.term = term(), .leader = leader_};
  if (auto following = std::get_if<follower>(&role_))
    res.match = following->match(self_);
  // The first election must not show before it is durable. If a crash loses the
  // bootstrap entries, all replicas must still be blank and in term 1.
  if (term() == 2 && std::holds_alternative<candidate>(role_)
      && !self_.hard_state_durable())
    res.term = 1;
  JINDOU_MUTANT_POINT("bootstrap-shows-early", res.term = term());
  if (leader_ == self_.id())
    res.commit = self_.commit();
  return res;
}

std::optional<log_index> core::read_index() const {
  auto lead = std::get_if<leader>(&role_);
  if (lead == nullptr || lead->transferring())
    return {};
  JINDOU_MUTANT_POINT("read-before-noop", return self_.commit());
  if (!lead->ready(self_))
    return {};
  return self_.commit();
}

log_index core::match(replica_id peer) const {
  auto lead = std::get_if<leader>(&role_);
  return lead != nullptr ? lead->match(self_, peer) : 0;
}

view core::inspect() const {
  view v;
  if (auto lead = std::get_if<leader>(&role_)) {
    v.role = role::leader;
    v.ready = lead->ready(self_);
  } else if (auto asking = std::get_if<candidate>(&role_)) {
    v.role = asking->pre_voting() ? role::pre_candidate : role::candidate;
  }
  v.term = term();
  v.vote = self_.vote();
  v.leader = leader_;
  v.snapshot = self_.log().snapshot_index();
  v.applied = applied_index();
  v.commit = self_.commit();
  v.durable = self_.log().durable();
  v.last = last();
  v.unapplied_bytes = self_.log().unapplied_bytes();
  v.open_entries = self_.jobs().open_entries();
  v.open_bytes = self_.jobs().open_bytes();
  return v;
}

} // namespace jindou::raft
