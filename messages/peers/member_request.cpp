#include "messages/peers/member_request.hpp"

#include "messages/raft/raft_snapshot.hpp"

#include <algorithm>
#include <set>

namespace jindou {

std::string why_not_stop(const raft_snapshot& cluster, node_id node) {
  if (cluster.groups.size() < cluster.group_count)
    return "this node has no working replica of some Raft groups, so ask "
           "another member";
  std::size_t endangered = 0;
  std::set<node_id> absent;
  for (const auto& group : cluster.groups) {
    auto voters = group.voters();
    auto left = std::ranges::count_if(
      voters, [&](node_id x) { return x != node && group.is_current(x); });
    if (2 * left > std::ssize(voters))
      continue;
    ++endangered;
    for (auto x : voters)
      if (x != node && !group.is_current(x))
        absent.insert(x);
  }
  if (endangered == 0)
    return {};
  auto res = std::to_string(endangered) + " of "
             + std::to_string(cluster.groups.size())
             + " Raft groups would have no majority without node "
             + std::to_string(node);
  for (auto x : absent)
    res += ". Node " + std::to_string(x) + " is down or behind";
  return res;
}

} // namespace jindou
