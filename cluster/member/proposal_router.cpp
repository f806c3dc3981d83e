#include "cluster/member/proposal_router.hpp"

#include "cluster/given_ids.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/log/command.hpp"
#include "messages/log/record.hpp"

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
  // Before the restart, this node may have assigned message ids that other
  // nodes committed but its own disk never stored. New ids skip this much time.
  constexpr std::int64_t unwritten_ms = 1'000;
  pass_id(roster_.replicas.ids(), highest_id(from), unwritten_ms);
}

// -- local proposal queues ----------------------------------------------------

errc proposal_router::add(const propose_ptr& what) {
  if (what->group >= groups_.size())
    return errc::not_leader;
  // A node that creates a new cluster and still waits for a majority accepts
  // only the writes of its own startup. In group 0, that is the table that
  // assigns hash slots to groups. In other groups, it is the log position at
  // which webhook delivery starts. The next leader must find that position
  // before any message.
  if (roster_.options.needs_witnesses && what->group != 0
      && record::peek(*what->block).op
           != static_cast<std::uint8_t>(command::op::control_put))
    return errc::unavailable;
  auto& x = groups_[what->group];
  auto to = roster_.replicas.find(what->group);
  if (to == nullptr || to->quarantined || x.line.overdue()
      || roster_.replicas.store_full() || roster_.out_of_space(*to))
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

void proposal_router::count(of_group& x) {
  entries_ += x.line.entries() - std::exchange(x.entries, x.line.entries());
  bytes_ += x.line.bytes() - std::exchange(x.bytes, x.line.bytes());
}

void proposal_router::heard(const hosted_replica& x, const peer_node& leader) {
  auto& line = groups_[x.group()].line;
  line.aim({x.core.term(), leader.stream.link().epoch});
  line.taken(leader.last.rows[x.group()].taken);
}

void proposal_router::tick() {
  for (auto& x : groups_)
    x.line.tick();
}

void proposal_router::expire(std::int64_t now) {
  if (entries_ == 0)
    return;
  auto why = errc::unknown;
  JINDOU_MUTANT_POINT("refused-with-number", why = errc::unavailable);
  JINDOU_MUTANT_POINT("expired-is-busy", why = errc::busy);
  for (auto of : roster_.replicas.all()) {
    auto& x = groups_[of->group()];
    while (auto late = x.line.expire(of->quarantined ? INT64_MAX : now)) {
      roster_.replicas.out().fail(late->from, late->request, why);
      ++roster_.total.proposals_expired;
    }
    count(x);
  }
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
    } else if (x.line.usurped_by(number) && !std::exchange(usurped_, true)) {
      roster_.replicas.out().alarms.push_back(
        {host_alarm::what::boot_behind, request.group, roster_.options.self,
         proposal_number::of(number).boot});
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

void proposal_router::route() {
  for (const auto& [from, body] : received_) {
    for (le_reader in{body.span()}; in.left() > 0;) {
      if (!decode(in, from->node, scratch_)) {
        roster_.blame(*from);
        break;
      }
      // Records that cannot be appended are dropped. Their sender sees this in
      // the heartbeats and sends them again.
      if (auto to = roster_.replicas.find(scratch_.group); to != nullptr)
        append(*to, scratch_.records);
    }
  }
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
    line.peek(max.round_entries_max, max.round_bytes_max, scratch_.records);
    auto count = scratch_.records.size();
    if (leader != nullptr)
      leader->stream.send(x.group(), scratch_.records);
    else if (!append(x, scratch_.records))
      return;
    line.sent(count);
  }
}

/// Appends proposals to the log of a group that this node leads. Returns false
/// if that is not possible now. It appends a copy, because the proposal queue
/// must keep its records unchanged for the next leader.
bool proposal_router::append(hosted_replica& to,
                             std::vector<byte_span>& records) {
  std::size_t bytes = 0;
  for (auto rec : records)
    bytes += rec.size();
  auto& replicas = roster_.replicas;
  if (to.quarantined
      || to.core.admits(to.core.term(), bytes) != raft::refused::no
      || replicas.store_full() || !replicas.has_capacity(0, 0))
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
  auto wall = roster_.now.wall;
  replicas.append(to, block, ends_,
                  wall - std::min(wall, roster_.clock_error()));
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
