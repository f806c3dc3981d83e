#include "cluster/member/snapshots/snapshot_receiver.hpp"

#include "cluster/member/snapshots/snapshot_sender.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// A request is repeated if it gets no response for this long. The first chunk
/// can take longer, because the sender must first copy the replica's state.
constexpr std::int64_t chunk_timeout_ms = 5'000;

/// A transfer starts again with another member after its source has been silent
/// for this long (10 s). A shorter break loses no progress.
constexpr unsigned source_silence_ticks = 200;

constexpr std::int64_t snapshot_retry_ms = 1'000;

/// See `snapshot_receiver::copying`.
constexpr std::int64_t withdrawn_after_snapshot_ms = 1'000;

bool is_healthy(const hosted_replica* x) {
  return x != nullptr && !x->quarantined;
}

} // namespace

// -- starting and ending ------------------------------------------------------

bool snapshot_receiver::needs_snapshot(group_id group) const {
  const auto* x = roster_.replicas.find(group);
  if (!is_healthy(x))
    return true;
  return std::ranges::any_of(roster_.peers, [&](const peer_node& p) {
    return p.heartbeats.alive()
           && p.status.rows[group].unavailable_entry
                > x->core.shared().commit();
  });
}

const peer_node* snapshot_receiver::leader_of(group_id group) const {
  auto at = std::ranges::find_if(roster_.peers, [&](const peer_node& p) {
    return p.heartbeats.alive() && p.status.rows[group].leads
           && p.replicas[group] != 0;
  });
  return at != roster_.peers.end() ? &*at : nullptr;
}

void snapshot_receiver::tick() {
  auto allowed = roster_.list && !roster_.leaving();
  for (group_id g = 0; g < groups_.size(); ++g) {
    groups_[g].needed = allowed && needs_snapshot(g);
    if (auto at = transfers_.find(g); at != transfers_.end()) {
      watch(g, at->second);
    } else if (groups_[g].needed && roster_.now.steady >= groups_[g].retry_at
               && transfers_.size() < snapshots_at_once_max
               && !roster_.replicas.store_full()) {
      if (const auto* source = leader_of(g))
        start(g, *source);
    }
  }
  if (transfers_.empty() && std::ranges::none_of(groups_, &of_group::needed)) {
    sized_ = sized_bytes_ = 0;
    failure_.clear();
  }
}

void snapshot_receiver::start(group_id group, const peer_node& source) {
  auto& x = transfers_[group] = {source.node, {group, ++last_transfer_}};
  for (const auto& p : roster_.peers)
    x.missing = std::max(x.missing, p.status.rows[group].unavailable_entry);
  roster_.replicas.out().alarms.push_back(
    {host_alarm::what::snapshot_started, group, source.node});
}

/// True if the replica has got the missing entry from another leader's log.
bool snapshot_receiver::has_caught_up(group_id group, const transfer& x) const {
  const auto* replica = roster_.replicas.find(group);
  return is_healthy(replica) && replica->core.shared().commit() >= x.missing;
}

/// Repeats a lost request, and ends a transfer that cannot or need not go on.
void snapshot_receiver::watch(group_id group, transfer& x) {
  if (x.stage != stage::next_chunk && x.stage != stage::requested)
    return;
  const auto* source = roster_.peer_of(x.source);
  if (source == nullptr || roster_.leaving() || has_caught_up(group, x))
    return end(group, errc::none);
  const auto* leader = leader_of(group);
  if (source->heartbeats.alive())
    x.stalled_ticks = 0;
  else if (leader != nullptr && ++x.stalled_ticks > source_silence_ticks)
    return end(group, errc::unavailable);
  // A source whose disk hangs still sends heartbeats, but no chunks.
  if (x.stage == stage::requested && leader != nullptr && leader != source
      && ++x.unanswered_ticks > source_silence_ticks)
    return end(group, errc::unavailable);
  if (x.stage == stage::requested
      && (x.epoch != source->stream.link().epoch
          || roster_.now.steady - x.requested_at > chunk_timeout_ms))
    x.stage = stage::next_chunk;
}

/// Ends a transfer. With `errc::none`, the snapshot is no longer needed.
void snapshot_receiver::end(group_id group, errc error) {
  auto x = std::move(transfers_.extract(group).mapped());
  auto& out = roster_.replicas.out();
  out.snapshots.emplace_back(snapshot_discard{group});
  x.request.bytes = 0;
  if (auto* source = roster_.peer_of(x.source))
    source->stream.send(raft_record::chunk_request, peer::lane::control,
                        encode(x.request));
  if (auto* replica = roster_.replicas.find(group))
    replica->frozen = false;
  groups_[group].retry_at = roster_.now.steady + snapshot_retry_ms;
  if (error == errc::none)
    return;
  out.alarms.push_back(
    {host_alarm::what::snapshot_failed, group, x.source, 0, error});
  failure_ = "the snapshot of group " + std::to_string(group) + " from node "
             + std::to_string(x.source) + " has failed ("
             + std::string{to_string(error)} + ")";
}

// -- chunks -------------------------------------------------------------------

void snapshot_receiver::settle() {
  for (auto at = transfers_.begin(); at != transfers_.end();) {
    auto& [group, x] = *at++;
    if (x.stage == stage::freezing)
      install(group, x);
  }
  // The transfer that has waited longest goes first, so that none starves under
  // the rate limit.
  for (auto more = !transfers_.empty(); more;) {
    transfer* next = nullptr;
    for (auto& [group, x] : transfers_) {
      const auto* source = roster_.peer_of(x.source);
      if (x.stage == stage::next_chunk && source != nullptr
          && source->stream.link().up
          && (next == nullptr || x.requested_at < next->requested_at))
        next = &x;
    }
    if (next != nullptr)
      request(*next);
    more = next != nullptr && next->stage == stage::requested;
  }
}

void snapshot_receiver::request(transfer& x) {
  auto bytes = rate_.take(roster_.replicas.limits().snapshot_chunk_bytes,
                          roster_.now.steady);
  if (bytes == 0)
    return;
  auto& source = roster_.peer_of(x.source)->stream;
  x.request.bytes = static_cast<std::uint32_t>(bytes);
  x.stage = stage::requested;
  x.epoch = source.link().epoch;
  x.requested_at = roster_.now.steady;
  source.send(raft_record::chunk_request, peer::lane::control,
              encode(x.request));
}

void snapshot_receiver::on_response(const peer_node& from, chunk_response x) {
  auto group = x.to.group;
  auto at = transfers_.find(group);
  if (at == transfers_.end())
    return;
  auto& of = at->second;
  if (of.stage > stage::requested || of.source != from.node
      || of.request.transfer != x.to.transfer
      || of.request.cursor != x.to.cursor)
    return; // It is a duplicate, or belongs to an earlier transfer.
  if (x.error != errc::none)
    return end(group, x.error);
  if (of.last
      && (x.chunk.index != of.last->chunk.index
          || x.chunk.term != of.last->chunk.term))
    return end(group, errc::corrupt);
  of.unanswered_ticks = 0;
  auto size = x.chunk.bytes.size();
  rate_.settle(of.request.bytes, size, roster_.now.steady);
  roster_.total.snapshot_bytes_received += size;
  auto* replica = roster_.replicas.find(group);
  if (is_healthy(replica) && x.chunk.index <= replica->core.shared().commit())
    return end(group, errc::none);
  if (!of.last) {
    ++sized_;
    sized_bytes_ += size + x.chunk.bytes_left;
  }
  roster_.replicas.out().snapshots.emplace_back(snapshot_write{
    group, !of.last, std::exchange(x.chunk.bytes, {}), roster_.target_level});
  of.last = std::move(x);
  of.stage = stage::writing;
}

void snapshot_receiver::on_written(group_id group, errc error) {
  if (error != errc::none)
    return end(group, error);
  failure_.clear();
  auto& x = transfers_.at(group);
  x.request.cursor = x.last->chunk.next;
  x.stage = x.request.cursor != 0 ? stage::next_chunk : stage::freezing;
}

// -- installing ---------------------------------------------------------------

void snapshot_receiver::install(group_id group, transfer& x) {
  auto& replicas = roster_.replicas;
  auto* old = replicas.find(group);
  auto healthy = is_healthy(old);
  const auto& chunk = x.last->chunk;
  // A replica of an earlier term could still follow a leader whose log
  // contradicts the snapshot. The next heartbeats bring the term.
  if (healthy && old->core.term() < x.last->term)
    return;
  if (healthy && old->core.learn_commit(chunk.index, chunk.term)) {
    replicas.touch(*old);
    return end(group, errc::none);
  }
  if (old != nullptr)
    old->frozen = true;
  if (!x.jobs_before)
    x.jobs_before = replicas.queue().jobs_added();
  if (replicas.queue().jobs_durable() < *x.jobs_before
      || (healthy && old->applying()))
    return;
  snapshot_install order{group,
                         new_replica_id(group),
                         {x.last->term, 0},
                         shared_bytes{encode(*roster_.list)}};
  // A quarantined replica may have lost votes or entries, so only a healthy one
  // passes on its identity.
  JINDOU_MUTANT_POINT("rebuilt-keeps-id", healthy = old != nullptr);
  if (healthy) {
    const auto& self = old->core.shared();
    order.self = self.id();
    order.hs = {self.term(), self.vote()};
    JINDOU_MUTANT_POINT("snapshot-forgets-vote", order.hs = {chunk.term, 0});
  }
  replicas.out().snapshots.emplace_back(std::move(order));
  x.stage = stage::installing;
}

/// Returns an id that no replica has had. It is above the ids that stores
/// derive from their UUID, and is a positive number for SQLite.
raft::replica_id snapshot_receiver::new_replica_id(group_id group) const {
  auto x = roster_.options.seed;
  for (auto part : {roster_.round, std::uint64_t{roster_.options.self},
                    std::uint64_t{group}}) {
    x = (x ^ part) * 0x9e3779b97f4a7c15ULL;
    x ^= x >> 32;
  }
  return x >> 2 | std::uint64_t{1} << 61;
}

void snapshot_receiver::on_installed(group_id group, errc error) {
  if (error == errc::none) {
    const auto& x = transfers_.at(group);
    roster_.replicas.out().alarms.push_back(
      {host_alarm::what::snapshot_installed, group, x.source,
       x.last->chunk.index});
    ++roster_.total.snapshots_installed;
    groups_[group].needed = false;
    groups_[group].installed_at = roster_.now.steady;
  }
  end(group, error);
}

// -- status -------------------------------------------------------------------

bool snapshot_receiver::copying(group_id group) const {
  return groups_[group].needed || transfers_.contains(group)
         || roster_.now.steady - groups_[group].installed_at
              < withdrawn_after_snapshot_ms;
}

raft_snapshot::copy snapshot_receiver::progress() const {
  raft_snapshot::copy res{.blocked = failure_};
  for (group_id g = 0; g < groups_.size(); ++g) {
    auto at = transfers_.find(g);
    auto running = at != transfers_.end();
    if (!running && !groups_[g].needed)
      continue;
    ++res.groups_left;
    res.bytes_left += running && at->second.last
                        ? at->second.last->chunk.bytes_left
                        : sized_bytes_ / std::max<std::uint64_t>(sized_, 1);
    if (!running && leader_of(g) == nullptr)
      res.blocked = "group " + std::to_string(g)
                    + " has no leader that could send a snapshot";
    else if (running && at->second.stalled_ticks > 0)
      res.blocked = "node " + std::to_string(at->second.source)
                    + ", which sends a snapshot, does not respond";
  }
  if (res.groups_left == 0)
    return {};
  if (roster_.replicas.store_full())
    res.blocked
      = "the disk of node " + std::to_string(roster_.options.self) + " is full";
  res.rate = rate_.measured(roster_.now.steady);
  return res;
}

} // namespace jindou::cluster
