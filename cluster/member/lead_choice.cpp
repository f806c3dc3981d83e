#include "cluster/member/lead_choice.hpp"

#include <tuple>

namespace jindou::cluster {

namespace {

/// True if a healthy leader should transfer its leadership to `x`. The number
/// of reachable peers matters most: if the link between two of three nodes is
/// down, only the third node can serve all of them.
bool has_better_claim(const contender& x, const contender& leader) {
  if (x.hears != leader.hears)
    return x.hears > leader.hears && x.steady;
  return x.wished || (x.rank == 0 && x.steady && !leader.wished);
}

} // namespace

std::optional<std::size_t> choose_successor(const contender& leader,
                                            std::span<const contender> others,
                                            bool must_go) {
  auto merit = [](const contender& x) {
    return std::tuple{x.current, x.hears, x.wished, ~x.rank};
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
