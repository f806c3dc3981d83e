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

bool raft_snapshot::awaits_finalize() const {
  return list ? target_level < newest_feature_level : members.size() > 1;
}

} // namespace jindou
