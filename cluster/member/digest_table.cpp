#include "cluster/member/digest_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// The number of log indexes for which the state checksums (digests) of the
/// replicas are kept for comparison. Replicas that are further apart than this
/// are compared after the slower one has caught up.
constexpr std::size_t digest_marks_max = 32;

} // namespace

void digest_table::forget(member_place who) {
  for (auto& [index, all] : marks_)
    all[who].reset();
  named_[who] = false;
}

digest_table::finding digest_table::note(member_place who,
                                         raft::log_index index,
                                         std::uint64_t digest,
                                         std::size_t voters) {
  finding res;
  auto& all = marks_[index];
  all[who] = digest;
  for (member_place i = 0; i < all.size() && all[self_]; ++i) {
    if (!all[i] || all[i] == all[self_])
      continue;
    if (!res.differs && !std::exchange(named_[i], true))
      res.differs = i;
    if (std::cmp_greater(std::ranges::count(all, all[i]), voters / 2))
      res.odd = true;
  }
  if (marks_.size() > digest_marks_max)
    marks_.erase(marks_.begin());
  return res;
}

} // namespace jindou::cluster
