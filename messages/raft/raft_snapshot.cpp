#include "messages/raft/raft_snapshot.hpp"

#include <algorithm>

namespace jindou {

std::vector<node_id> raft_snapshot::group::voters() const {
  std::vector<node_id> res;
  for (const auto& x : members)
    if (x.role == raft::member_role::voter)
      res.push_back(x.node);
  return res;
}

bool raft_snapshot::group::is_current(node_id node) const {
  auto at = std::ranges::find(peers, node, &peer::node);
  if (at != peers.end())
    return at->current;
  return has_read_lease
         && std::ranges::count(members, raft::member{replica, node}) > 0;
}

bool raft_snapshot::has_level(feature_level level) const {
  auto is_raised
    = [level](const group& x) { return x.level >= level || x.role == "aside"; };
  // A single node appends its level entries before it serves.
  return members.empty() || std::ranges::all_of(groups, is_raised);
}

bool raft_snapshot::awaits_level(feature_level level) const {
  return target_level >= level && !has_level(level);
}

bool raft_snapshot::awaits_finalize() const {
  return list ? target_level < newest_feature_level : members.size() > 1;
}

} // namespace jindou
