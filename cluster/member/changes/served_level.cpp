#include "cluster/member/changes/served_level.hpp"

#include <algorithm>

namespace jindou::cluster {

std::string old_level_obstacle(const roster& all) {
  // A new member learns the target level before it gets any entry.
  auto blank = [](const hosted_replica* x) { return is_blank(*x); };
  if (all.target_level >= oldest_served_level || all.peers.empty()
      || std::ranges::all_of(all.replicas.all(), blank))
    return {};
  return "the cluster has not finalized release "
         + std::string{oldest_served_release}
         + ". Start all members with the new release. If a member is lost, "
           "run `upgrade finalize --without ID`";
}

void note_upgrade(const roster& all) {
  // A quarantined replica applies nothing, so it does not count.
  auto is_raised = [](const hosted_replica* x) {
    return x->quarantined || x->level >= newest_feature_level;
  };
  if (all.target_level >= newest_feature_level
      && std::ranges::all_of(all.replicas.all(), is_raised))
    all.options.cache_validity->set_upgraded(true);
}

} // namespace jindou::cluster
