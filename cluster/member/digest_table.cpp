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

digest_table::finding digest_table::note(member_place who,
                                         raft::log_index index,
                                         std::uint64_t digest) {
  finding res;
  auto& all = marks_[index];
  all[who] = digest;
  for (member_place i = 0; i < members_ && all[self_]; ++i) {
    if (!all[i] || all[i] == all[self_])
      continue;
    if (!res.differs && !std::exchange(named_[i], true))
      res.differs = i;
    if (std::cmp_greater(std::ranges::count(all, all[i]), members_ / 2))
      res.odd = true;
  }
  if (marks_.size() > digest_marks_max)
    marks_.erase(marks_.begin());
  return res;
}

} // namespace jindou::cluster
