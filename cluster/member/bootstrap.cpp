#include "cluster/member/bootstrap.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <vector>

namespace jindou::cluster {

namespace {

bool learners_are_near(const roster& all, const hosted_replica& x) {
  return std::ranges::all_of(all.peers, [&](const peer_node& p) {
    auto match = x.core.match(p.replicas[x.group()]);
    return p.heartbeats.alive()
           && match > x.core.shared().log().snapshot_index()
           && match + limits::flush_entries_max >= x.core.last();
  });
}

std::vector<raft::member> members_to_be(const roster& all,
                                        const hosted_replica& x) {
  std::vector<raft::member> res;
  res.reserve(all.size());
  res.push_back({x.core.shared().id(), all.options.self});
  for (const auto& p : all.peers)
    res.push_back({p.replicas[x.group()], p.node});
  JINDOU_MUTANT_POINT("never-founds", if (x.group() == 0) res.clear());
  std::ranges::sort(res, {}, &raft::member::id);
  return res;
}

} // namespace

void bootstrap_groups(roster& all, const catch_up& old_entries) {
  auto& replicas = all.replicas;
  auto hinders = [&](const hosted_replica* x) {
    return x->core.shared().sole_voter()
           && (x->quarantined || old_entries.failed(x->group())
               || !learners_are_near(all, *x));
  };
  if (all.place != 0 || replicas.all().size() < all.options.groups
      || std::ranges::any_of(replicas.all(), hinders))
    return;
  for (auto x : replicas.all())
    if (x->core.shared().sole_voter()
        && x->core.found(members_to_be(all, *x))
             == raft::bootstrap_result::begun)
      replicas.touch(*x);
}

} // namespace jindou::cluster
