#include "cluster/member/catch_up.hpp"

#include <algorithm>
#include <array>

namespace jindou::cluster {

namespace {

/// The maximum number of concurrent reads for one peer. With two, the store can
/// read one batch while the other is being sent.
constexpr std::size_t catch_up_reads_max = 2;

/// The delay before a failed read is retried. By then, a corrupt message may
/// have been repaired with a copy from another member.
constexpr std::uint64_t catch_up_retry_ticks = 20;

/// After a failed read, this node avoids leading the group for this long.
constexpr std::uint64_t catch_up_failed_ticks = 600;

/// After this many failed reads in a row, neither a repair nor another leader
/// has helped, and the peer gets a snapshot.
constexpr unsigned catch_up_failures_max = 10;

} // namespace

void catch_up::need(const hosted_replica& x, const raft::fetch_need& what) {
  // Drop an earlier request for the same group and peer. It must be from an
  // earlier term, because a leader has only one open request for old entries
  // per peer.
  std::erase_if(requests_, [&](const request& y) {
    return y.what.group == x.group() && y.what.need.to == what.to
           && y.stage != stage::reading;
  });
  // The first entry of every log has index 2.
  auto long_replay
    = what.first == 2
      && what.last > roster_.replicas.limits().replay_entries_max;
  requests_.push_back(
    {{x.group(), what},
     roster_.list && long_replay ? stage::snapshot : stage::waiting});
}

void catch_up::fetched(const group_fetch& asked,
                       const result<stored_entries>& got) {
  auto x = std::ranges::find_if(requests_, [&](const request& y) {
    return y.stage == stage::reading && y.what.group == asked.group
           && y.what.need.to == asked.need.to
           && y.what.need.first == asked.need.first;
  });
  if (x == requests_.end())
    return;
  if (got && !got->entries.empty()) {
    x->stage = stage::read;
    x->got = *got;
    failed_[asked.group] = {};
    return;
  }
  auto& of = failed_[asked.group];
  auto trimmed = !got && got.error() == errc::not_found;
  if (roster_.list && (trimmed || ++of.in_a_row >= catch_up_failures_max)) {
    x->stage = stage::snapshot;
    return;
  }
  x->stage = stage::failed;
  x->retry = ticks_ + catch_up_retry_ticks;
  if (auto to = peer_of(*x); to != nullptr && !failed(asked.group))
    roster_.replicas.out().alarms.push_back(
      {host_alarm::what::unreadable, asked.group, to->node, asked.need.first});
  of.recent_until = ticks_ + catch_up_failed_ticks;
}

/// Returns the peer that request `x` reads for. Returns null if the entries are
/// no longer needed, because the link is down or this node no longer leads the
/// group.
peer_node* catch_up::peer_of(const request& x) {
  auto& of = *roster_.replicas.find(x.what.group);
  auto to = roster_.peer_of(of, x.what.need.to);
  return to != nullptr && to->stream.link().up && of.core.leads()
             && of.core.shared().quorum().contains(x.what.need.to)
           ? to
           : nullptr;
}

/// True if the request `x` for the peer `to` ends without entries.
bool catch_up::is_over(const request& x, const peer_node* to) const {
  if (x.stage == stage::failed)
    return x.retry <= ticks_;
  if (to == nullptr)
    return x.stage != stage::reading;
  return x.stage == stage::snapshot
         && to->last.rows[x.what.group].applied >= x.what.need.first;
}

void catch_up::fill(const peer_node& to, member_status& status) const {
  for (const auto& x : requests_)
    if (x.stage == stage::snapshot
        && x.what.need.to == to.replicas[x.what.group])
      status.rows[x.what.group].unavailable_entry = x.what.need.first;
}

void catch_up::deliver() {
  std::erase_if(requests_, [this](const request& x) {
    auto to = peer_of(x);
    auto leaves = to != nullptr && x.stage == stage::read
                  && to->stream.open(peer::lane::append);
    if (!leaves && !is_over(x, to))
      return false;
    auto& of = *roster_.replicas.find(x.what.group);
    of.core.credit(x.what.need.to, leaves);
    of.core.fetched(x.what.need.to, x.got.term_before, x.got.entries);
    if (to != nullptr && x.stage == stage::snapshot)
      of.core.caught_up(x.what.need.to, to->last.rows[x.what.group].applied);
    roster_.replicas.touch(of);
    return true;
  });
}

void catch_up::read() {
  std::array<std::size_t, cluster_members_max> under_way{};
  // Start waiting reads, up to the limit per peer. They come last in the list,
  // so the reads that are already running are counted first.
  for (auto& x : requests_) {
    auto to = peer_of(x);
    if (to == nullptr || x.stage == stage::failed || x.stage == stage::snapshot)
      continue;
    if (++under_way[to->place] <= catch_up_reads_max
        && x.stage == stage::waiting) {
      x.stage = stage::reading;
      roster_.replicas.out().fetch.push_back(x.what);
    }
  }
}

} // namespace jindou::cluster
