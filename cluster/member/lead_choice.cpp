#include "cluster/member/lead_choice.hpp"

#include <tuple>

namespace jindou::cluster {

namespace {

/// Whether a leader that could go on should give way. Who hears more comes
/// first: where one link is cut, only the third node can serve all.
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
  // The first waits until the promises of all others are over, too. The next
  // stays behind it also with a clock that is 10 % faster (4 ticks), and if it
  // has heard the leader a beat earlier (2).
  res.election_min = res.promise + 3 + 7 * static_cast<unsigned>(rank);
  res.election_max = res.election_min + 1;
  return res;
}

} // namespace jindou::cluster
