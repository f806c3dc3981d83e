#include "cluster/member/lead_choice.hpp"

#include <algorithm>
#include <tuple>

namespace jindou::cluster {

namespace {

/// True if the leader should give way to `x`, which reaches more peers. The
/// load follows the leadership, so a slow member can make the link of each
/// leader slow in turn. A substitute therefore waits, or the group would keep
/// moving.
bool gives_way(const contender& leader, const contender& x) {
  return x.hears > leader.hears + leader.slow_links || leader.rank == 0
         || leader.wished || (x.proven && !leader.is_new);
}

/// True if a healthy leader should transfer its leadership to `x`. The number
/// of reachable peers matters most: if the link between two of three nodes is
/// down, only the third node can serve all of them.
bool has_better_claim(const contender& x, const contender& leader) {
  if (x.requested && x.hears == leader.hears)
    return true;
  if (!x.ready || !x.steady)
    return false;
  if (x.hears != leader.hears)
    return x.hears > leader.hears && gives_way(leader, x);
  if (!x.proven || leader.wished)
    return false;
  // Only the leader of a group sends its webhooks.
  if (x.webhooks != 0 && !x.wished)
    return x.webhooks > 0;
  if (leader.away == distance::far && x.away == distance::near)
    return true;
  return x.wished || (x.rank == 0 && x.away >= distance::unknown);
}

} // namespace

std::uint16_t majority_rtt(std::vector<std::int64_t> round_trips,
                           std::size_t members) {
  auto peers = members / 2;
  if (peers == 0 || round_trips.size() < peers)
    return 0;
  std::ranges::sort(round_trips);
  auto rounded = (round_trips[peers - 1] + 5) / 10 * 10;
  return static_cast<std::uint16_t>(
    std::clamp<std::int64_t>(rounded, 10, 10'000));
}

distance distance_of(std::uint16_t rtt_ms, std::uint16_t best_ms) {
  if (rtt_ms == 0)
    return distance::unknown;
  // The lowest value is 10 ms, so a member below 25 ms is always near.
  if (rtt_ms <= 2 * best_ms)
    return distance::near;
  return rtt_ms <= 3 * best_ms ? distance::medium : distance::far;
}

std::optional<std::size_t> choose_successor(const contender& leader,
                                            std::span<const contender> others,
                                            bool must_go) {
  auto merit = [](const contender& x) {
    return std::tuple{
      x.current,  x.requested, x.ready,  x.hears,
      x.webhooks, x.proven,    x.wished, x.away >= distance::unknown,
      ~x.rank};
  };
  std::optional<std::size_t> res;
  for (std::size_t i = 0; i < others.size(); ++i) {
    const auto& x = others[i];
    if (x.willing && (x.current || must_go)
        && (!leader.willing || has_better_claim(x, leader))
        && (!res || merit(x) > merit(others[*res])))
      res = i;
  }
  return res;
}

raft::timeouts timeouts_of_rank(std::size_t rank) {
  raft::timeouts res;
  // Stagger the election timeouts to avoid split votes. The preferred leader
  // (rank 0) waits 3 ticks beyond the time in which members refuse to vote
  // after hearing a leader. Each further rank waits 7 ticks longer. That member
  // then campaigns later even if its clock is 10 % faster (4 ticks) and its
  // last heartbeat from the leader came one interval earlier (2 ticks).
  res.election_min = res.promise + 3 + 7 * static_cast<unsigned>(rank);
  res.election_max = res.election_min + 1;
  return res;
}

} // namespace jindou::cluster
