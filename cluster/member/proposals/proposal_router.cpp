#include "cluster/member/proposals/proposal_router.hpp"

#include "cluster/given_ids.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <memory>

namespace jindou::cluster {

proposal_router::proposal_router(roster& all)
    : roster_(all),
      groups_(all.options.groups, {{all.options.self, all.options.boot}}) {
  // nop
}

void proposal_router::restore(const restored_group& from) {
  auto& x = groups_[from.state.group];
  x.committed = from.state.marks;
  x.last_id = from.state.last_id;
  x.led = 0;
  expire(x, INT64_MAX);
  auto own = x.committed.of(roster_.options.self);
  if (x.line.usurped_by(own.packed()))
    require_boot_above(own.boot);
  x.line.skip_to(own);
  count(x);
  // Before the restart, this node may have assigned message ids that other
  // nodes committed but its own disk never stored. New ids skip this much time.
  constexpr std::int64_t unwritten_ms = 1'000;
  pass_id(roster_.replicas.ids(), highest_id(from), unwritten_ms);
}

// -- local proposal queues ----------------------------------------------------

errc proposal_router::add(const propose_ptr& what) {
  if (what->group >= groups_.size())
    return errc::not_leader;
  auto& x = groups_[what->group];
  auto to = roster_.replicas.find(what->group);
  // Until a replica has joined its group, it has not seen all the proposal
  // numbers that an earlier node with this id has used.
  if (to == nullptr || to->quarantined || !has_joined(*to) || restarting_)
    return errc::unavailable;
  if (auto why = check_space(*to, *what); why != errc::none)
    return why;
  if (x.line.overdue())
    return errc::unavailable;
  const auto& max = roster_.replicas.limits();
  auto bytes = what->block->size();
  if (x.line.bytes() + bytes > max.line_bytes_max
      || entries_ + what->ends.size() > max.unapplied_entries_max
      || bytes_ + bytes > max.unapplied_bytes_max)
    return errc::busy;
  x.line.add(what, roster_.now.steady + request_deadline_ms);
  count(x);
  return errc::none;
}

errc proposal_router::check_space(const hosted_replica& x,
                                  const propose& what) const {
  if (auto why = roster_.replicas.obstacle_to(what); why != errc::none)
    return why;
  if (roster_.out_of_space(x))
    return is_essential(what) ? errc::none : errc::disk_full;
  // While a majority has space, a full node gets no entries. So it would never
  // learn the result.
  return roster_.replicas.store_full() && !x.core.shared().sole_voter()
           ? errc::disk_full
           : errc::none;
}

void proposal_router::count(of_group& x) {
  entries_ += x.line.entries() - std::exchange(x.entries, x.line.entries());
  bytes_ += x.line.bytes() - std::exchange(x.bytes, x.line.bytes());
}

void proposal_router::heard(const hosted_replica& x, const peer_node& leader) {
  auto& line = groups_[x.group()].line;
  line.aim({x.core.term(), leader.stream.link().epoch});
  line.taken(leader.last.rows[x.group()].taken);
}

void proposal_router::saw(const raft::message& x) {
  // Ids increase along the log, so the last message has the highest id.
  message_id last = 0;
  for (auto i = x.entries.size(); i > 0 && last == 0; --i)
    last = given_id(x.entries[i - 1].bytes.span());
  other_ids_.saw(last);
}

void proposal_router::tick() {
  for (auto& x : groups_)
    x.line.tick();
}

void proposal_router::expire(std::int64_t now) {
  if (entries_ == 0)
    return;
  for (auto of : roster_.replicas.all())
    expire(groups_[of->group()], of->quarantined ? INT64_MAX : now);
}

void proposal_router::expire(of_group& x, std::int64_t now) {
  auto why = errc::unknown;
  JINDOU_MUTANT_POINT("refused-with-number", why = errc::unavailable);
  JINDOU_MUTANT_POINT("expired-is-busy", why = errc::busy);
  while (auto late = x.line.expire(now)) {
    if (late->request != own_request)
      roster_.replicas.out().fail(late->from, late->request, why);
    ++roster_.total.proposals_expired;
  }
  count(x);
}

std::uint64_t proposal_router::highest_boot(node_id node) const {
  std::uint64_t res = 0;
  for (const auto& x : groups_)
    res = std::max(res, x.committed.of(node).boot);
  return res;
}

void proposal_router::require_boot_above(std::uint64_t boot) {
  JINDOU_MUTANT_POINT("boot-of-predecessor", return);
  if (roster_.options.boot <= boot && !std::exchange(restarting_, true))
    roster_.replicas.out().restart_above = boot;
}

/// Handles a committed proposal that has this node's id, but that this node has
/// not made. Before the replica has joined its group, the proposal is from the
/// node that this one replaces. Later it shows an outdated data directory.
void proposal_router::on_foreign_number(group_id group, std::uint64_t boot) {
  if (roster_.list && !has_joined(*roster_.replicas.find(group)))
    require_boot_above(boot);
  else if (!std::exchange(usurped_, true))
    roster_.replicas.out().alarms.push_back(
      {host_alarm::what::boot_behind, group, roster_.options.self, boot});
}

bool proposal_router::awaited() const {
  return std::ranges::any_of(groups_, [](auto& x) { return x.line.awaited(); });
}

void proposal_router::committed(apply_order& request) {
  auto& x = groups_[request.group];
  for (std::uint32_t i = 0; i < request.items.size(); ++i) {
    auto number = record::peek(request.items[i].record.span()).proposal;
    if (number == 0 || !x.committed.take(number))
      continue;
    if (auto deadline = x.line.committed(number, request, i)) {
      ++roster_.total.commits;
      roster_.total.commit_ms += static_cast<std::uint64_t>(
        roster_.now.steady + request_deadline_ms - *deadline);
    } else if (x.line.usurped_by(number)) {
      on_foreign_number(request.group, proposal_number::of(number).boot);
    }
  }
  count(x);
  // Ids increase along the log, so the last message has the highest id.
  message_id last = 0;
  for (auto i = request.items.size(); i > 0 && last == 0; --i)
    last = given_id(request.items[i - 1].record.span());
  x.last_id = std::max(x.last_id, last);
}

// -- forwarding and appending -------------------------------------------------

/// Records that cannot be appended are dropped. Their sender sees this in the
/// heartbeats. It sends them again, or no-ops if their deadline has passed.
void proposal_router::append_received(peer_node& from, const peer::record& x) {
  for (le_reader in{x.body.span()}; in.left() > 0;) {
    forwarded_deadline deadline;
    if (!decode(in, deadline) || !decode(in, from.node, scratch_))
      return roster_.blame(from);
    if (auto to = roster_.replicas.find(scratch_.group);
        to != nullptr
        && !from.heartbeats.has_passed(deadline, roster_.now.steady))
      append(*to, scratch_.records);
  }
}

void proposal_router::route() {
  for (const auto& [node, x] : received_)
    if (auto* from = roster_.peer_of(node); from && roster_.admits(*from))
      append_received(*from, x);
  received_.clear();
  if (entries_ == 0)
    return;
  const auto& all = roster_.replicas.all();
  // Start with a different group each time, so that none starves when only a
  // few proposals can be sent.
  ++turn_;
  for (std::size_t i = 0; i < all.size(); ++i)
    route(*all[(turn_ + i) % all.size()]);
}

void proposal_router::route(hosted_replica& x) {
  auto& line = groups_[x.group()].line;
  if (line.entries() == 0 || x.quarantined)
    return;
  if (x.core.leads())
    line.aim({x.core.term(), 0});
  const auto& max = roster_.replicas.limits();
  while (line.has_unsent()) {
    auto leader = roster_.ready_leader(x);
    if (leader != nullptr
          ? !leader->stream.open(peer::lane::request)
          : x.core.admits(x.core.term(), 0) != raft::refused::no)
      return;
    withdraw_late(groups_[x.group()]);
    auto deadline
      = line.peek(max.round_entries_max, max.round_bytes_max, scratch_.records);
    auto count = scratch_.records.size();
    if (leader != nullptr)
      leader->stream.send(x.group(), scratch_.records,
                          leader->heartbeats.forward(deadline));
    else if (!append(x, scratch_.records))
      return;
    line.sent(count);
  }
}

/// The result is `unknown`, because an earlier leader may have the records.
void proposal_router::withdraw_late(of_group& x) {
  if (auto late = x.line.withdraw_late(roster_.now.steady)) {
    roster_.replicas.out().fail(late->from, late->request, errc::unknown);
    ++roster_.replicas.out().late;
    count(x);
  }
}

/// Appends proposals to the log of a group that this node leads. Returns false
/// if that is not possible now. It appends a copy, because the proposal queue
/// must keep its records unchanged for the next leader. With low disk space, it
/// still appends what `add` has accepted on any node. Otherwise those records
/// would block the essential ones after them.
bool proposal_router::append(hosted_replica& to,
                             std::vector<byte_span>& records) {
  std::size_t bytes = 0;
  for (auto rec : records)
    bytes += rec.size();
  auto& replicas = roster_.replicas;
  if (to.quarantined
      || to.core.admits(to.core.term(), bytes) != raft::refused::no
      || !replicas.store_writes() || !replicas.has_capacity(0, 0))
    return false;
  keep_next(appended(to), records);
  if (records.empty())
    return true;
  auto block = std::make_shared<byte_vector>();
  block->reserve(bytes);
  ends_.clear();
  for (auto rec : records) {
    append_text(*block, as_text(rec));
    ends_.push_back(static_cast<std::uint32_t>(block->size()));
  }
  other_ids_.follow(replicas.ids(), {roster_.time.now, roster_.now.steady});
  replicas.append(to, block, ends_, roster_.time.now);
  return true;
}

/// Returns, for each node, the number of its last proposal in the log of the
/// leader `x`. The leader uses these numbers to drop duplicates. In a new term,
/// they start from the committed numbers. This is correct because a leader
/// accepts proposals only after all entries of earlier terms are committed.
proposal_marks& proposal_router::appended(const hosted_replica& x) {
  auto& of = groups_[x.group()];
  if (std::exchange(of.led, x.core.term()) != x.core.term()) {
    of.appended = of.committed;
    pass_id(roster_.replicas.ids(), of.last_id, 0);
  }
  return of.appended;
}

std::uint64_t proposal_router::taken(const hosted_replica& x, node_id node) {
  return appended(x).of(node).packed();
}

} // namespace jindou::cluster
