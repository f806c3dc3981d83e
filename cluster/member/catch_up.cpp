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

} // namespace

void catch_up::need(const hosted_replica& x, const raft::fetch_need& what) {
  // Drop an earlier request for the same group and peer. It must be from an
  // earlier term, because a leader has only one open request for old entries
  // per peer.
  std::erase_if(requests_, [&](const request& y) {
    return y.what.group == x.group() && y.what.need.to == what.to
           && y.stage != stage::reading;
  });
  requests_.push_back({{x.group(), what}});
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
    failed_[asked.group] = 0;
    return;
  }
  x->stage = stage::failed;
  x->retry = ticks_ + catch_up_retry_ticks;
  if (auto to = peer_of(*x); to != nullptr && !failed(asked.group))
    roster_.replicas.out().alarms.push_back(
      {host_alarm::what::unreadable, asked.group, to->node, asked.need.first});
  failed_[asked.group] = ticks_ + catch_up_failed_ticks;
}

/// Returns the peer that request `x` reads for. Returns null if the entries are
/// no longer needed, because the link is down or this node no longer leads the
/// group.
peer_node* catch_up::peer_of(const request& x) {
  auto& of = *roster_.replicas.find(x.what.group);
  auto to = roster_.peer_of(of, x.what.need.to);
  return to != nullptr && to->stream.link().up && of.core.leads() ? to
                                                                  : nullptr;
}

void catch_up::deliver() {
  std::erase_if(requests_, [this](const request& x) {
    auto to = peer_of(x);
    auto leaves = to != nullptr && x.stage == stage::read
                  && to->stream.open(peer::lane::append);
    auto over = x.stage == stage::failed
                  ? x.retry <= ticks_
                  : to == nullptr && x.stage != stage::reading;
    if (!leaves && !over)
      return false;
    auto& of = *roster_.replicas.find(x.what.group);
    of.core.credit(x.what.need.to, leaves);
    of.core.fetched(x.what.need.to, x.got.term_before, x.got.entries);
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
    if (to == nullptr || x.stage == stage::failed)
      continue;
    if (++under_way[to->place] <= catch_up_reads_max
        && x.stage == stage::waiting) {
      x.stage = stage::reading;
      roster_.replicas.out().fetch.push_back(x.what);
    }
  }
}

} // namespace jindou::cluster
